package dev.mallard.chain;

import dev.mallard.stake.Hash32;

/**
 * The position up to which a stream's Outbox has been read and verified ([OUT-2]).
 *
 * @param block the last finalized block that was read
 * @param count the number of entries up to and including that block
 * @param acc the accumulator after those entries; {@link Hash32#ZERO} if there are none
 */
public record OutboxCursor(BlockRef block, long count, Hash32 acc) {}
