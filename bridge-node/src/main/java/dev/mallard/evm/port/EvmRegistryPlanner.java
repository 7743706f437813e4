package dev.mallard.evm.port;

import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.RegistryPlanner;

/** Plans calls of the StakeRegistry of an EVM chain. */
record EvmRegistryPlanner(WritableChain chain) implements RegistryPlanner {}
