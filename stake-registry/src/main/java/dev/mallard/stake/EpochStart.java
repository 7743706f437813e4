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
   * The value of {@code bundle} while the first bundle of an epoch is unknown. This happens when a
   * node reads a validator set from the source's StakeRegistry before the update that announces the
   * set arrives in the stream.
   */
  public static final long TO_COME = Long.MAX_VALUE;

  public EpochStart {
    if (bundle < 1) {
      throw new IllegalArgumentException("a bundle number must be at least 1, got " + bundle);
    }
  }
}
