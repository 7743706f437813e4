package dev.mallard.algorand.message;

import dev.mallard.family.message.Messages;

/** Algorand's operations for finding and counting messages. */
public final class AlgorandMessages implements Messages {}
