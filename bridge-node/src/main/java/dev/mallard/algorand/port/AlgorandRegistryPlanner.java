package dev.mallard.algorand.port;

import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.family.RegistryPlanner;

/** Plans calls of the StakeRegistry of an Algorand network. */
record AlgorandRegistryPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements RegistryPlanner {}
