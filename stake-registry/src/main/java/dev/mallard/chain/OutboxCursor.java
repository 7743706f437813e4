package dev.mallard.chain;

import dev.mallard.stake.Hash32;

/**
 * The position up to which a stream's Outbox has been read and verified ([OUT-2]).
 *
 * @param block a finalized block whose entries have all been read; the next read starts after it
 * @param count the number of entries read: all up to and including {@code block}, and possibly some
 *     or all of the next block's
 * @param acc the accumulator after those entries; {@link Hash32#ZERO} if there are none
 */
public record OutboxCursor(BlockRef block, long count, Hash32 acc) {}
