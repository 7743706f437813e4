package dev.mallard.evm.message;

import dev.mallard.family.message.Messages;

/** The EVM operations for finding and counting messages. */
public final class EvmMessages implements Messages {}
