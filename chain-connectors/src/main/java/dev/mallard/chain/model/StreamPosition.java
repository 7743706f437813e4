package dev.mallard.chain.model;

import dev.mallard.stake.Hash32;

/**
 * A position in a stream: the number of entries so far, which is also the index of the last one,
 * and the accumulator (the running hash) of those entries.
 */
public record StreamPosition(long count, Hash32 acc) {
  /** The position before the first entry. */
  public static final StreamPosition START = new StreamPosition(0, Hash32.ZERO);

  public StreamPosition {
    if (count < 0) {
      throw new IllegalArgumentException(
          "a stream cannot have " + Long.toUnsignedString(count) + " entries");
    }
  }
}
