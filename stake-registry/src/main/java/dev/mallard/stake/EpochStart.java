package dev.mallard.stake;

/**
 * A validator set, with the position in a stream from which it certifies bundles ([EPOCH-1]).
 *
 * @param table the validator set of the stream's source
 * @param bundle the number of the first bundle that the set certifies: 1 for a stream's first set,
 *     or {@link #TO_COME} if the stream has not reached the epoch yet
 */
public record EpochStart(StakeTable table, long bundle) {
  /**
   * The placeholder for a first bundle that is still unknown, because the source's registry has
   * named the validator set before the stream has announced it.
   */
  public static final long TO_COME = Long.MAX_VALUE;

  public EpochStart {
    if (bundle < 1) {
      throw new IllegalArgumentException("bundles count from 1, got " + bundle);
    }
  }
}
