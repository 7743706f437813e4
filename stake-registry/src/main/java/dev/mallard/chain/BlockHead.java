package dev.mallard.chain;

import dev.mallard.stake.Hash32;

/**
 * The fields of a block header that the bridge needs.
 *
 * @param timestampSeconds the block's timestamp, in seconds since 1970
 */
public record BlockHead(BlockRef ref, Hash32 parentHash, long timestampSeconds) {}
