package dev.mallard.store.journal;

import dev.mallard.store.kv.StoreLimits;
import dev.mallard.store.kv.StoreMetrics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The commits that wait for the disk: how many may ([G-4]), and which of them share an fsync
 * ([RECV-3]). The same rules in the node and in the simulator. Not thread-safe.
 */
public final class CommitQueue {
  /** Far above what the windows of all streams let be under way: reaching it is a bug. */
  public static final int COMMITS_MAX = 1 << 19;

  private final String name;
  private final StoreLimits limits;
  private final StoreMetrics metrics;
  private final ArrayDeque<QueuedCommit> queue = new ArrayDeque<>();
  private int pendingCommits;
  private long pendingBytes;

  /**
   * @param name of the store, for errors
   */
  public CommitQueue(String name, StoreLimits limits, StoreMetrics metrics) {
    this.name = name;
    this.limits = limits;
    this.metrics = metrics;
  }

  /** Whether work from outside may be taken that leads to commits of so many bytes. */
  public boolean hasRoom(long bytes) {
    boolean hasRoom =
        pendingCommits < limits.journalQueueCommitsMax()
            && pendingBytes + bytes <= limits.journalQueueBytesMax();
    if (!hasRoom) {
      metrics.add(StoreMetrics.Counter.OVERFLOWS, 1);
    }
    return hasRoom;
  }

  /** Queues a commit, whether there is room or not; or says which bug it shows. */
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

  /** Commits that wait for the disk, those of the group under way included. */
  public int waitingCommits() {
    return pendingCommits;
  }

  /** Their bytes. */
  public long waitingBytes() {
    return pendingBytes;
  }

  /** Whether no commit waits for a group. */
  public boolean isEmpty() {
    return queue.isEmpty();
  }

  /**
   * Removes the commits that share the next fsync: all that wait, up to the limits of a group. They
   * take up room until they are {@link #release}d.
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

  /** The commits of a group wait no more; before their futures complete. */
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
            "store %s: %d commits of %d bytes wait for the disk, far more than the streams' windows allow",
            name,
            pendingCommits,
            pendingBytes));
  }
}
