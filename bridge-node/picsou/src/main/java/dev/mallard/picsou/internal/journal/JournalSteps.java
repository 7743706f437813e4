package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The journal's write logic, without a thread or clock of its own: it turns groups of commits into
 * atomic batches on any {@link RecordStore}. The caller {@link #add}s the commits of a group, then
 * calls {@link #write}, which makes them durable and returns each commit's result. The node's
 * journal thread drives it, and so does the simulator, in virtual time; the simulator crashes a
 * node between the two calls to model a crash during the disk write. Not thread-safe.
 */
public final class JournalSteps implements AutoCloseable {
  private final RecordStore store;
  private final StoreMetrics metrics;
  private final LongSupplier nanos;
  private final JournalBatch batch;
  private final List<QueuedCommit> group = new ArrayList<>();
  private final List<@Nullable Throwable> refusals = new ArrayList<>();
  private @Nullable StoreException failure;

  /**
   * The result of one commit.
   *
   * @param refusal the reason why the commit failed; null if it is durable
   */
  public record CommitResult(QueuedCommit commit, @Nullable Throwable refusal) {
    /** Completes the commit's future with this result. */
    public void complete() {
      if (refusal == null) {
        commit.future().complete(null);
      } else {
        commit.future().completeExceptionally(refusal);
      }
    }
  }

  /**
   * Creates the write logic for a store.
   *
   * @param identity names the store's streams; commits for other streams are rejected
   * @param nanos a nanosecond clock, used only for metrics
   */
  public JournalSteps(
      RecordStore store,
      StoreIdentity identity,
      StoreLimits limits,
      StoreMetrics metrics,
      LongSupplier nanos) {
    this.store = store;
    this.metrics = metrics;
    this.nanos = nanos;
    this.batch = new JournalBatch(store, identity, limits);
  }

  void addStreams(List<StreamId> streams) {
    batch.addStreams(streams);
  }

  /**
   * Adds a commit to the current group. A commit that contradicts durable state or an earlier
   * commit of the group is rejected without affecting the others ([CERT-1]). After a disk error,
   * nothing more is written.
   */
  public void add(QueuedCommit commit) {
    group.add(commit);
    refusals.add(failure == null ? addOrReject(commit) : null);
  }

  /**
   * Writes and syncs, as one atomic batch, the accepted commits that were added since the previous
   * call ([G-3]). Returns the result of each added commit.
   */
  public List<CommitResult> write() {
    if (failure == null) {
      writeBatch();
    }
    List<CommitResult> results = new ArrayList<>(group.size());
    for (int i = 0; i < group.size(); i++) {
      Throwable refusal = refusals.get(i);
      results.add(new CommitResult(group.get(i), refusal == null ? failure : refusal));
    }
    group.clear();
    refusals.clear();
    return results;
  }

  private @Nullable Throwable addOrReject(QueuedCommit commit) {
    try {
      Optional<StoreException> diskFailure = store.failure();
      if (diskFailure.isPresent()) {
        throw store.refusedAfter(diskFailure.get());
      }
      batch.add(commit.writes());
      return null;
    } catch (ConflictingWriteException | IllegalArgumentException refused) {
      metrics.add(StoreMetrics.Counter.CONTRADICTIONS, 1);
      return refused;
    } catch (StoreException e) {
      onFailure(e);
    } catch (RuntimeException | Error bug) {
      onFailure(failed(bug));
    }
    return null;
  }

  private void writeBatch() {
    long bytes = batch.sizeBytes();
    long startNanos = nanos.getAsLong();
    try {
      batch.write();
    } catch (StoreException e) {
      onFailure(e);
      return;
    } catch (RuntimeException | Error bug) {
      onFailure(failed(bug));
      return;
    }
    int accepted = 0;
    for (Throwable refusal : refusals) {
      accepted += refusal == null ? 1 : 0;
    }
    if (accepted > 0) {
      metrics.add(StoreMetrics.Counter.COMMITS, accepted);
      metrics.add(StoreMetrics.Counter.BATCHES, 1);
      metrics.add(StoreMetrics.Counter.BYTES, bytes);
      metrics.add(StoreMetrics.Counter.SYNC_MICROS, (nanos.getAsLong() - startNanos) / 1_000);
    }
  }

  private StoreException failed(Throwable bug) {
    return new StoreException(
        "store " + store.name() + ": the journal failed: " + bug + ". Report it; restart the node",
        bug);
  }

  /** Marks the store as failed, so that the commits being written and all later commits fail. */
  private void onFailure(StoreException cause) {
    metrics.add(StoreMetrics.Counter.FAILURES, 1);
    store.fail(cause);
    failure = cause;
  }

  @Override
  public void close() {
    batch.close();
  }
}
