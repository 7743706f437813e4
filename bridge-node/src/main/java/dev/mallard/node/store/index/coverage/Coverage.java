package dev.mallard.node.store.index.coverage;

/**
 * The part of one stream's history that the index has written. Queued updates do not count.
 *
 * @param entries the indexes of the stored messages from {@code floor} upwards
 * @param blocks the finalized blocks of the local chain whose events were applied
 * @param floor one above the highest index that pruning has deleted
 * @param messagesMax the history setting, which all streams share
 */
public record Coverage(Ranges entries, Ranges blocks, long floor, long messagesMax) {
  /** An empty index that keeps everything. */
  public static final Coverage NONE = new Coverage(Ranges.NONE, Ranges.NONE, 1, Long.MAX_VALUE);

  /**
   * Returns the lowest index within the history setting, if the stream has {@code count} entries.
   */
  public long keptFrom(long count) {
    return Math.max(floor, count - messagesMax + 1);
  }

  /**
   * Returns the entries up to {@code count} that are within the history setting, but not stored.
   */
  public Ranges missingEntries(long count) {
    return entries.missing(keptFrom(count), count);
  }
}
