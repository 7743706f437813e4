package dev.mallard.picsou.internal.kv;

import static dev.mallard.picsou.internal.limit.Bounds.checkOrder;
import static dev.mallard.picsou.internal.limit.Bounds.checkPositive;

/**
 * The store's limits on queues, memory and disk ([G-4]).
 *
 * @param journalQueueCommitsMax the number of pending commits at which the node stops accepting new
 *     bundles and reading its Outbox; work that it has already begun is still committed
 * @param journalQueueBytesMax the total size of pending commits at which the node stops in the same
 *     way
 * @param groupCommitsMax the maximum number of commits that share one fsync ([RECV-3])
 * @param groupBytesMax the maximum total size of the commits that share one fsync; a single larger
 *     commit is written alone
 * @param commitBytesMax the maximum size of one commit
 * @param indexQueueMessagesMax the maximum number of messages in the index's queued updates;
 *     further updates are counted and dropped
 * @param messagesMax the number of newest messages that the index keeps; the index may hold about
 *     0.1 % more, plus the latest batch of updates until pruning catches up
 * @param searchScanMax the maximum number of records that a search scans for one page
 * @param blockCacheBytes the size of RocksDB's block cache, shared by all column families
 * @param writeBuffersBytes the total size of RocksDB's memtables, shared by all column families
 * @param walBytesMax the write-ahead log size at which memtables are flushed, which bounds what a
 *     restart replays ([CATCH-1])
 * @param openFilesMax the maximum number of files that RocksDB keeps open
 */
public record StoreLimits(
    int journalQueueCommitsMax,
    long journalQueueBytesMax,
    int groupCommitsMax,
    long groupBytesMax,
    int commitBytesMax,
    int indexQueueMessagesMax,
    int messagesMax,
    int searchScanMax,
    long blockCacheBytes,
    long writeBuffersBytes,
    long walBytesMax,
    int openFilesMax) {

  /** The maximum number of rows in one page of search results. */
  public static final int PAGE_ROWS_MAX = 200;

  /** The value of {@code messagesMax} at which the index never prunes. */
  public static final int ALL_MESSAGES = Integer.MAX_VALUE;

  private static final long MIB = 1L << 20;

  public StoreLimits {
    checkPositive("journalQueueCommitsMax", journalQueueCommitsMax);
    checkPositive("groupCommitsMax", groupCommitsMax);
    checkPositive("indexQueueMessagesMax", indexQueueMessagesMax);
    checkPositive("messagesMax", messagesMax);
    checkPositive("blockCacheBytes", blockCacheBytes);
    checkPositive("openFilesMax", openFilesMax);
    checkOrder("groupBytesMax", groupBytesMax, "journalQueueBytesMax", journalQueueBytesMax);
    checkOrder("commitBytesMax", commitBytesMax, "journalQueueBytesMax", journalQueueBytesMax);
    checkOrder("PAGE_ROWS_MAX", PAGE_ROWS_MAX, "searchScanMax", searchScanMax);
    checkOrder("1 MiB", MIB, "writeBuffersBytes", writeBuffersBytes);
    checkOrder("writeBuffersBytes", writeBuffersBytes, "walBytesMax", walBytesMax);
  }

  /**
   * Returns the default limits, which are sized for a node with less than 512 MiB of resident
   * memory.
   */
  public static StoreLimits defaults() {
    return new StoreLimits(
        8_192,
        64 * MIB,
        1_024,
        8 * MIB,
        (int) (32 * MIB),
        65_536,
        100_000,
        1_000,
        8 * MIB,
        32 * MIB,
        48 * MIB,
        128);
  }

  /** Returns a copy whose journal queue is limited to at most {@code queueBytes}. */
  public StoreLimits withQueueBytesAtMost(long queueBytes) {
    return new StoreLimits(
        journalQueueCommitsMax,
        Math.min(queueBytes, journalQueueBytesMax),
        groupCommitsMax,
        groupBytesMax,
        commitBytesMax,
        indexQueueMessagesMax,
        messagesMax,
        searchScanMax,
        blockCacheBytes,
        writeBuffersBytes,
        walBytesMax,
        openFilesMax);
  }

  /** Returns a copy whose index keeps the given number of messages. */
  public StoreLimits withHistory(int messages) {
    return new StoreLimits(
        journalQueueCommitsMax,
        journalQueueBytesMax,
        groupCommitsMax,
        groupBytesMax,
        commitBytesMax,
        indexQueueMessagesMax,
        messages,
        searchScanMax,
        blockCacheBytes,
        writeBuffersBytes,
        walBytesMax,
        openFilesMax);
  }
}
