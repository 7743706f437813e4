package dev.mallard.chain.etcd.share;

/**
 * A pessimistic estimate of how much one transaction grows etcd's database file.
 *
 * <p>The file is a copy-on-write B+ tree in revision order. A leaf is not split until it has more
 * than four entries, whatever their size. So the next writes copy a transaction's last values
 * again, and a compaction copies the values next to each entry that it removes.
 *
 * @param entryBytes the size of the written keys and values, with their metadata
 * @param largestBytes the size of the largest entry
 */
record FileGrowth(long entryBytes, long largestBytes) {
  static final FileGrowth NONE = new FileGrowth(0, 0);

  /** The bytes that etcd stores with each key: its revisions, and an index entry. */
  static final int KEY_OVERHEAD_BYTES = 64;

  /**
   * The factor by which the file can grow more than the written data, because its pages may be only
   * half full.
   */
  static final int OVERHEAD_FACTOR = 2;

  private static final int LEAF_ENTRIES = 4;

  /**
   * The size from which an entry counts as large. etcd's repeated copies of smaller entries are
   * ignored, because they fit into the part of the quota that is always kept free.
   */
  private static final int LARGE_ENTRY_BYTES = 64 << 10;

  /** Returns the estimate with one more entry, whose key and value have the given size. */
  FileGrowth plus(long bytes) {
    return new FileGrowth(entryBytes + bytes + KEY_OVERHEAD_BYTES, Math.max(largestBytes, bytes));
  }

  FileGrowth plus(FileGrowth other) {
    return new FileGrowth(
        entryBytes + other.entryBytes, Math.max(largestBytes, other.largestBytes));
  }

  /** Returns the total growth, including {@link #laterBytes}. */
  long bytes() {
    return OVERHEAD_FACTOR * entryBytes + laterBytes();
  }

  /**
   * Returns the growth that later writes cause, because each copies the B+ tree leaf that holds
   * this transaction's last entries.
   */
  long laterBytes() {
    return (LEAF_ENTRIES - 1) * leafBytes();
  }

  /**
   * Returns the most bytes of this transaction's entries that one B+ tree leaf can hold, or 0 if
   * all entries are small.
   */
  long leafBytes() {
    return largestBytes < LARGE_ENTRY_BYTES ? 0 : Math.min(entryBytes, LEAF_ENTRIES * largestBytes);
  }
}
