package dev.mallard.algorand.port;

import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.family.InboxPlanner;

/** Plans calls of the Inbox of an Algorand network. */
record AlgorandInboxPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements InboxPlanner {}
