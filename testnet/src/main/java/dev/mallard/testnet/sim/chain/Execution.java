package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.Outcome;

/**
 * The record of an incoming entry's execution.
 *
 * @param block the number of the block that executed the entry
 */
public record Execution(long index, Outcome outcome, long block) {}
