package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The journal on RocksDB. The writes of a completed commit survive any crash ([G-3]). */
public class RocksJournal extends StoredJournal implements AutoCloseable {
  private final StoreDatabase database;
  private final StoreMetrics metrics = new StoreMetrics();
  private final GroupCommit commits;

  /**
   * Takes over an open database, without starting the journal's thread.
   *
   * @param disk the database itself, or a wrapper that emulates a slower or less reliable disk
   */
  public RocksJournal(
      StoreDatabase database, RecordStore disk, StoreIdentity identity, StoreLimits limits) {
    this.database = database;
    this.commits = new GroupCommit(disk, identity, limits, metrics);
  }

  /** Accepts commits for further streams of the store's RSM. */
  public final void addStreams(List<StreamId> streams) {
    commits.addStreams(streams);
  }

  /** Starts the journal's thread. */
  public final void start() {
    commits.start();
  }

  /**
   * {@inheritDoc}
   *
   * <p>The following commits are refused without marking the store as failed:
   *
   * <ul>
   *   <li>A write that conflicts with stored data, such as a {@link StoreWrite.HighWater} that
   *       would double-sign ([CERT-1]), fails the future with {@link ConflictingWriteException}.
   *   <li>A write for an unknown stream, or a commit larger than {@link
   *       StoreLimits#commitBytesMax}, fails it with {@link IllegalArgumentException}.
   *   <li>A commit made while {@link CommitQueue#COMMITS_MAX} commits are queued fails it with
   *       {@link IllegalStateException}.
   * </ul>
   *
   * <p>Only a rewind can lower the stored quack, execution or pruning position. Any other write
   * that would lower one, or would store an already pruned bundle, succeeds and changes nothing.
   * Callbacks on the future may run on the journal's thread and must be short.
   */
  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    return commits.submit(writes);
  }

  @Override
  public final boolean hasCapacity(long bytes) {
    return commits.hasCapacity(bytes);
  }

  @Override
  protected final RecordStore records() {
    return database;
  }

  /** Returns the store's counters, for metrics. */
  public final StoreMetrics metrics() {
    return metrics;
  }

  /** Commits the queued writes, then closes the database. Blocks. */
  @Override
  public void close() {
    commits.close();
    database.close();
  }
}
