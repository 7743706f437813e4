package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.kv.DrainingThread;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the journal's commits on a dedicated thread, so that many commits share one fsync
 * ([RECV-3]).
 *
 * <p>An ack or attestation may leave the node only after its record is synced, and an fsync costs
 * far more than the records in it. Callers therefore add commits to a bounded queue and get a
 * future. Whenever the disk is idle, the thread takes all queued commits up to the group limits,
 * writes them in order as one atomic batch, syncs once, and completes their futures. Commits that
 * arrive meanwhile form the next group. No timer is needed: a lone commit is written at once, and
 * groups grow with the load. A commit that contradicts durable state is rejected without affecting
 * the rest of its group. After a failed write, every later commit fails too, so that the node never
 * acknowledges data that is not on disk ([G-3]).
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

  void addStreams(List<StreamId> streams) {
    steps.addStreams(streams);
  }

  /** Starts the journal thread. */
  public void start() {
    thread.start();
  }

  /**
   * Queues a commit, and returns a future that completes once the commit is durable. If the commit
   * cannot be queued, for example after a disk failure, the returned future has already failed.
   * Never blocks on the disk.
   */
  public CompletableFuture<Void> submit(List<StoreWrite> writes) {
    QueuedCommit commit = QueuedCommit.of(writes);
    enqueueOrReject(commit).ifPresent(commit.future()::completeExceptionally);
    return commit.future();
  }

  /** Implements {@link Journal#hasCapacity}. */
  public boolean hasCapacity(long bytes) {
    return thread.withLock(() -> !thread.isClosing() && queue.hasCapacity(bytes));
  }

  private Optional<? extends Exception> enqueueOrReject(QueuedCommit commit) {
    Optional<StoreException> diskFailure = disk.failure();
    return diskFailure.isPresent()
        ? diskFailure.map(disk::refusedAfter)
        : thread.withLock(() -> thread.isClosing() ? Optional.of(closed()) : queue.add(commit));
  }

  private StoreException closed() {
    return new StoreException("store " + disk.name() + " is being closed");
  }

  private void commit(List<QueuedCommit> group) {
    group.forEach(steps::add);
    List<JournalSteps.CommitResult> results = steps.write();
    thread.withLock(() -> {
      queue.release(group);
      return true;
    });
    results.forEach(JournalSteps.CommitResult::complete);
  }

  /** Writes the queued commits, then stops the journal thread. */
  @Override
  public void close() {
    thread.close();
    steps.close();
  }
}
