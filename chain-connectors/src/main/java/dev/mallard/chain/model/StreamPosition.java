package dev.mallard.chain.model;

import dev.mallard.stake.Hash32;

/**
 * A number of a stream's entries, which is the index of the last one, and the accumulator after
 * them.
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
