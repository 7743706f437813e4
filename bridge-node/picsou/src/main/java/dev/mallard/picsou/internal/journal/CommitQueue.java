package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The queue of commits that wait for the disk. It bounds their number and size ([G-4]), and decides
 * which of them share an fsync ([RECV-3]). The node and the simulator both use it. Not thread-safe.
 */
public final class CommitQueue {
  /**
   * The hard limit on pending commits. It is far above the number that flow control lets all
   * streams have in flight, so reaching it indicates a bug.
   */
  public static final int COMMITS_MAX = 1 << 19;

  private final String name;
  private final StoreLimits limits;
  private final StoreMetrics metrics;
  private final ArrayDeque<QueuedCommit> queue = new ArrayDeque<>();
  private int pendingCommits;
  private long pendingBytes;

  /**
   * Creates an empty queue.
   *
   * @param name the store's name, for error messages
   */
  public CommitQueue(String name, StoreLimits limits, StoreMetrics metrics) {
    this.name = name;
    this.limits = limits;
    this.metrics = metrics;
  }

  /**
   * Returns whether the queue has room for one more commit of size {@code bytes}. Only then may the
   * node accept new bundles or read more of its Outbox. If there is no room, increments the {@code
   * OVERFLOWS} metric.
   */
  public boolean hasCapacity(long bytes) {
    boolean hasCapacity =
        pendingCommits < limits.journalQueueCommitsMax()
            && pendingBytes + bytes <= limits.journalQueueBytesMax();
    if (!hasCapacity) {
      metrics.add(StoreMetrics.Counter.OVERFLOWS, 1);
    }
    return hasCapacity;
  }

  /**
   * Queues a commit, even if {@link #hasCapacity} is false, and returns empty. If the commit is too
   * large or {@link #COMMITS_MAX} commits are pending, which both indicate a bug, it queues nothing
   * and returns the error.
   */
  public Optional<RuntimeException> add(QueuedCommit commit) {
    if (commit.bytes() > limits.commitBytesMax()) {
      return Optional.of(tooLarge(commit));
    }
    if (pendingCommits >= COMMITS_MAX) {
      return Optional.of(full());
    }
    pendingCommits++;
    pendingBytes += commit.bytes();
    queue.add(commit);
    return Optional.empty();
  }

  /** Returns the number of pending commits, including those of the group that is being written. */
  public int waitingCommits() {
    return pendingCommits;
  }

  /**
   * Returns the estimated size of the pending commits, including those of the group that is being
   * written.
   */
  public long waitingBytes() {
    return pendingBytes;
  }

  /**
   * Returns whether {@link #takeGroup} has no commits left to take. Commits that it took earlier
   * may not be on disk yet.
   */
  public boolean isEmpty() {
    return queue.isEmpty();
  }

  /**
   * Removes and returns the commits that share the next fsync: all queued commits, up to the group
   * limits. They count towards the queue's capacity until they are {@link #release}d.
   */
  public List<QueuedCommit> takeGroup() {
    List<QueuedCommit> group = new ArrayList<>();
    long bytes = 0;
    while (group.size() < limits.groupCommitsMax()) {
      QueuedCommit next = queue.peek();
      if (next == null || (!group.isEmpty() && bytes + next.bytes() > limits.groupBytesMax())) {
        break;
      }
      bytes += next.bytes();
      group.add(queue.remove());
    }
    return group;
  }

  /** Frees the capacity that a group's commits used. Call it before completing their futures. */
  public void release(List<QueuedCommit> group) {
    pendingCommits -= group.size();
    for (QueuedCommit commit : group) {
      pendingBytes -= commit.bytes();
    }
  }

  private IllegalArgumentException tooLarge(QueuedCommit commit) {
    return new IllegalArgumentException(
        String.format(
            Locale.ROOT,
            "store %s: a commit of %d bytes is above commitBytesMax %d; lower the bundle limits",
            name,
            commit.bytes(),
            limits.commitBytesMax()));
  }

  private IllegalStateException full() {
    return new IllegalStateException(
        String.format(
            Locale.ROOT,
            "store %s: %d commits of %d bytes are queued for writing, far more than the streams'"
                + " windows allow",
            name,
            pendingCommits,
            pendingBytes));
  }
}
