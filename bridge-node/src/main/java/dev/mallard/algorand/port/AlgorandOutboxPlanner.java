package dev.mallard.algorand.port;

import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.family.OutboxPlanner;

/** Plans calls of the Outbox of an Algorand network. */
record AlgorandOutboxPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements OutboxPlanner {}
