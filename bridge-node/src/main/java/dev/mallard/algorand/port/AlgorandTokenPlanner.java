package dev.mallard.algorand.port;

import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.family.TokenPlanner;

/** Plans calls of the TokenBridge of an Algorand network. */
record AlgorandTokenPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements TokenPlanner {}
