package dev.mallard.evm.port;

import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.OutboxPlanner;

/** Plans calls of the Outbox of an EVM chain. */
record EvmOutboxPlanner(WritableChain chain) implements OutboxPlanner {}
