package dev.mallard.store.kv;

import static dev.mallard.limit.Bounds.checkOrder;
import static dev.mallard.limit.Bounds.checkPositive;

/**
 * What the store may hold and use ([G-4]).
 *
 * @param journalQueueCommitsMax commits that may wait for the disk before nothing more is taken
 *     from outside; what the node has begun is written all the same
 * @param journalQueueBytesMax their bytes
 * @param groupCommitsMax commits that share one fsync at most ([RECV-3])
 * @param groupBytesMax bytes of one group; a single larger commit is a group of its own
 * @param commitBytesMax bytes of one commit
 * @param indexQueueMessagesMax messages in updates that wait for the message index; updates beyond
 *     it are counted and lost
 * @param messagesMax messages the index keeps, the newest ones; overshoots by a thousandth, and by
 *     one batch while it prunes
 * @param searchScanMax records one page of a search may look at before it returns what it found
 * @param blockCacheBytes RocksDB's block cache, shared by all column families
 * @param writeBuffersBytes RocksDB's memtables, shared by all column families
 * @param walBytesMax write-ahead log kept before memtables are forced to disk; bounds what a
 *     restart replays ([CATCH-1])
 * @param openFilesMax files RocksDB keeps open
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

  /** Rows of one page of a search at most. */
  public static final int PAGE_ROWS_MAX = 200;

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

  /** For a node that stays below 512 MiB resident. */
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
        96 * MIB,
        128);
  }

  /** With a journal queue of at most so many bytes. */
  public StoreLimits within(long queueBytes) {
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
}
