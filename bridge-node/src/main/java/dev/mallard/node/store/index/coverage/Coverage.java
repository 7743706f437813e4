package dev.mallard.node.store.index.coverage;

/**
 * The part of one stream's history that the index has written. Queued updates do not count.
 *
 * @param entries the indexes of the stored messages from {@code floor} upwards
 * @param blocks the finalized blocks of the local chain whose events were applied
 * @param floor one above the highest index that pruning has deleted
 * @param messagesMax the configured number of messages that the index keeps, which all streams
 *     share
 */
public record Coverage(Ranges entries, Ranges blocks, long floor, long messagesMax) {
  /** An empty index that keeps everything. */
  public static final Coverage NONE = new Coverage(Ranges.NONE, Ranges.NONE, 1, Long.MAX_VALUE);

  /**
   * Returns the index of the oldest entry that the message index should keep, if the stream has
   * {@code count} entries.
   */
  public long keptFrom(long count) {
    return Math.max(floor, count - messagesMax + 1);
  }

  /**
   * Returns the entries up to {@code count} that are recent enough for the index to keep, but are
   * not stored.
   */
  public Ranges missingEntries(long count) {
    return entries.missing(keptFrom(count), count);
  }
}
