package dev.mallard.chain.model;

import dev.mallard.stake.Hash32;
import java.math.BigInteger;

/** A number of a stream's entries, and the accumulator after them. */
public record StreamPosition(BigInteger count, Hash32 acc) {
  /** The position before the first entry. */
  public static final StreamPosition START = new StreamPosition(BigInteger.ZERO, Hash32.ZERO);

  /** Returns the index of the last entry, which equals the count. */
  public long last() {
    return count.longValueExact();
  }
}
