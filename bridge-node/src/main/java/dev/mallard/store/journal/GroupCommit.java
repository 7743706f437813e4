package dev.mallard.store.journal;

import dev.mallard.store.kv.DrainingThread;
import dev.mallard.store.kv.RecordStore;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreLimits;
import dev.mallard.store.kv.StoreMetrics;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The journal thread and its bounded queue: all commits that wait when the disk is free become one
 * batch and share one fsync ([RECV-3]). After a failed write nothing is ever committed again
 * ([G-3]).
 */
public final class GroupCommit implements AutoCloseable {
  private final RecordStore disk;
  private final CommitQueue queue;
  private final JournalSteps steps;
  private final DrainingThread<List<QueuedCommit>> thread;

  public GroupCommit(
      RecordStore disk, StoreIdentity identity, StoreLimits limits, StoreMetrics metrics) {
    this.disk = disk;
    this.queue = new CommitQueue(disk.name(), limits, metrics);
    this.steps = new JournalSteps(disk, identity, limits, metrics, System::nanoTime);
    this.thread =
        new DrainingThread<>("mallard-journal", queue::isEmpty, queue::takeGroup, this::commit);
  }

  /** Starts the thread. */
  public void start() {
    thread.start();
  }

  /** Queues a commit, or fails it at once. Never blocks on the disk. */
  public CompletableFuture<Void> submit(List<StoreWrite> writes) {
    QueuedCommit commit = QueuedCommit.of(writes);
    refusalOf(commit).ifPresent(commit.future()::completeExceptionally);
    return commit.future();
  }

  /** See {@link Journal#hasRoom}. */
  public boolean hasRoom(long bytes) {
    return thread.locked(() -> !thread.isClosing() && queue.hasRoom(bytes));
  }

  private Optional<? extends Exception> refusalOf(QueuedCommit commit) {
    Optional<StoreException> sick = disk.failure();
    return sick.isPresent()
        ? sick.map(disk::refusedAfter)
        : thread.locked(() -> thread.isClosing() ? Optional.of(closed()) : queue.add(commit));
  }

  private StoreException closed() {
    return new StoreException("store " + disk.name() + " is being closed");
  }

  private void commit(List<QueuedCommit> group) {
    group.forEach(steps::add);
    List<JournalSteps.Settled> settled = steps.write();
    thread.locked(() -> {
      queue.release(group);
      return true;
    });
    settled.forEach(JournalSteps.Settled::complete);
  }

  /** Commits what waits, then ends the thread. */
  @Override
  public void close() {
    thread.close();
    steps.close();
  }
}
