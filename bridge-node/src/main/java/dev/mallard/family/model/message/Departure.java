package dev.mallard.family.model.message;

import dev.mallard.stake.Hash32;

/** Where a chain has sent an entry, and the stream's accumulator after it. */
public record Departure(ChainLocation mark, Hash32 acc) {}
