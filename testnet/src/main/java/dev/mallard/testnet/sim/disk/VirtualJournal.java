package dev.mallard.testnet.sim.disk;

import dev.mallard.picsou.internal.journal.CommitQueue;
import dev.mallard.picsou.internal.journal.JournalSteps;
import dev.mallard.picsou.internal.journal.QueuedCommit;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.journal.StoredJournal;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * A replica's journal in virtual time, from one start to the next crash. It uses the node's own
 * queue, grouping, batches and recovery; only the writer thread and the disk are simulated.
 *
 * <p>It models group commit: the commits that are waiting when the disk becomes free share one
 * fsync, up to the limits on a group's size ([RECV-3]). Their futures complete after that fsync, in
 * order, in an event of the {@link Timeline} ([G-3]). After {@link #crash} this instance does
 * nothing, and the restarted replica opens a new one on the same disk.
 */
public final class VirtualJournal extends StoredJournal {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final VirtualDisk disk;
  private final Timeline timeline;
  private final LongSupplier syncMillis;
  private final StoreMetrics metrics = new StoreMetrics();
  private final CommitQueue queue;
  private final JournalSteps steps;
  private List<QueuedCommit> inFlight = List.of();
  private State state = State.IDLE;

  private enum State {
    /** No commit is waiting. */
    IDLE,
    /**
     * A group commit is about to begin; commits made at the same virtual time are included in it.
     */
    GATHERING,
    /** The fsync of a group commit is in progress; new commits wait for the next one. */
    SYNCING,
    /** The replica has crashed. */
    CRASHED
  }

  /**
   * Opens a journal on a disk that may hold data from before a crash.
   *
   * @param syncMillis supplies the duration of each fsync
   */
  public VirtualJournal(
      VirtualDisk disk,
      StoreIdentity identity,
      StoreLimits limits,
      Timeline timeline,
      LongSupplier syncMillis) {
    this.disk = disk;
    this.timeline = timeline;
    this.syncMillis = syncMillis;
    this.queue = new CommitQueue(disk.name(), limits, metrics);
    this.steps =
        new JournalSteps(disk, identity, limits, metrics, () -> timeline.now() * NANOS_PER_MILLI);
  }

  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    QueuedCommit commit = QueuedCommit.of(writes);
    if (state == State.CRASHED) {
      return commit.future();
    }
    Optional<? extends Exception> refusal =
        disk.failure().isPresent() ? disk.failure().map(disk::refusedAfter) : queue.add(commit);
    refusal.ifPresent(commit.future()::completeExceptionally);
    beginIfIdle();
    return commit.future();
  }

  @Override
  public boolean hasCapacity(long bytes) {
    return state != State.CRASHED && queue.hasCapacity(bytes);
  }

  @Override
  protected RecordStore records() throws StoreException {
    if (state == State.CRASHED) {
      throw new StoreException("store " + disk.name() + ": its replica has crashed");
    }
    return disk;
  }

  /** Returns the queue of commits that are waiting for the disk. */
  public CommitQueue queue() {
    return queue;
  }

  /** Returns the metrics since this journal was opened. */
  public StoreMetrics metrics() {
    return metrics;
  }

  /**
   * Simulates a crash, after which no pending future completes. {@code outcome} decides how many
   * unsynced write batches survive; a group commit whose fsync is in progress counts as the newest
   * of them.
   */
  public void crash(CrashOutcome outcome) {
    if (state == State.CRASHED) {
      throw new IllegalStateException("the journal over " + disk.name() + " has crashed before");
    }
    boolean isSyncing = state == State.SYNCING;
    state = State.CRASHED;
    int unsynced = disk.unsynced() + (isSyncing ? 1 : 0);
    int kept = unsynced == 0 ? 0 : outcome.kept(unsynced);
    if (isSyncing && kept == unsynced) {
      List<JournalSteps.CommitResult> _ = steps.write();
      kept = disk.unsynced();
    }
    disk.crash(kept);
  }

  private void beginIfIdle() {
    if (state == State.IDLE && !queue.isEmpty()) {
      state = State.GATHERING;
      timeline.after(0, this::begin);
    }
  }

  private void begin() {
    if (state == State.CRASHED) {
      return;
    }
    state = State.SYNCING;
    inFlight = queue.takeGroup();
    inFlight.forEach(steps::add);
    timeline.after(syncMillis.getAsLong(), this::finish);
  }

  private void finish() {
    if (state == State.CRASHED) {
      return;
    }
    List<JournalSteps.CommitResult> settled = steps.write();
    queue.release(inFlight);
    inFlight = List.of();
    state = State.IDLE;
    beginIfIdle();
    for (JournalSteps.CommitResult commit : settled) {
      if (state == State.CRASHED) {
        return;
      }
      commit.complete();
    }
  }
}
