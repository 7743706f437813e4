package dev.mallard.evm.port;

import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.InboxPlanner;

/** Plans calls of the Inbox of an EVM chain. */
record EvmInboxPlanner(WritableChain chain) implements InboxPlanner {}
