package dev.mallard.evm.port;

import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.TokenPlanner;

/** Plans calls of the TokenBridge of an EVM chain. */
record EvmTokenPlanner(WritableChain chain) implements TokenPlanner {}
