package dev.mallard.store;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.store.index.IndexColumns;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.index.RocksMessageIndex;
import dev.mallard.store.journal.CommitQueue;
import dev.mallard.store.journal.ConflictingWriteException;
import dev.mallard.store.journal.FinalizedState;
import dev.mallard.store.journal.GroupCommit;
import dev.mallard.store.journal.JournalColumns;
import dev.mallard.store.journal.PayloadEraser;
import dev.mallard.store.journal.StoreIdentity;
import dev.mallard.store.journal.StoreWrite;
import dev.mallard.store.journal.StoredJournal;
import dev.mallard.store.kv.Family;
import dev.mallard.store.kv.RecordStore;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreLimits;
import dev.mallard.store.kv.StoreMetrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's memory on disk ([G-3]): the journal and the message index in one RocksDB. What a
 * future of {@link #commit} has completed is there after any crash. A folder that is not this
 * replica's, or damaged, is refused and left as it is.
 */
public final class BridgeStore extends StoredJournal implements AutoCloseable {
  /** All column families of the database. */
  public static final List<Family> FAMILIES =
      List.of(
          Family.DEFAULT,
          JournalColumns.META,
          JournalColumns.CURSOR,
          JournalColumns.OUTBOUND,
          JournalColumns.CERTIFICATE,
          JournalColumns.ATTESTED,
          JournalColumns.HIGH_WATER,
          JournalColumns.FRONTIER,
          JournalColumns.INBOUND,
          JournalColumns.EXECUTED,
          JournalColumns.EVIDENCE,
          JournalColumns.STAKES,
          IndexColumns.MESSAGE,
          IndexColumns.STAGE,
          IndexColumns.ARRIVAL,
          IndexColumns.TRANSACTION,
          IndexColumns.SENDER);

  private static final Logger LOG = LoggerFactory.getLogger(BridgeStore.class);

  private final StoreDatabase database;
  private final GroupCommit journal;
  private final RocksMessageIndex messages;
  private final StoreMetrics metrics;
  private volatile Optional<PayloadEraser> eraser = Optional.empty();
  private volatile Optional<String> contradiction = Optional.empty();

  private BridgeStore(
      StoreDatabase database,
      StoreIdentity identity,
      StoreLimits limits,
      RecordStore journalDisk,
      Map<RsmId, BridgeAddress> tokenBridges)
      throws StoreException {
    this.database = database;
    this.metrics = new StoreMetrics();
    this.messages = new RocksMessageIndex(database, limits, metrics, tokenBridges);
    this.journal = new GroupCommit(journalDisk, identity, limits, metrics);
  }

  /**
   * Opens a replica's store, or creates it in an absent or empty folder. Migrates an older store.
   * Blocks.
   *
   * @throws StoreException if the folder is another replica's or chain's, another program's, of a
   *     newer version, damaged, in use by another process or not writable; nothing is changed then
   */
  public static BridgeStore open(Path folder, StoreIdentity identity, StoreLimits limits)
      throws StoreException {
    return open(folder, identity, limits, UnaryOperator.identity(), Map.of(), Map.of());
  }

  /**
   * As above, with another disk before the journal.
   *
   * @param journalDisk makes what the journal writes to of what the folder holds: for disks that
   *     are slower or less faithful than the one at hand
   * @param tokenBridges the chains' TokenBridges, so far as they are known: transfers of tokens are
   *     found by account
   * @param inboxes the remote chains' Inboxes, which are the signing domains of attestations: a
   *     migration of stored evidence needs them
   */
  public static BridgeStore open(
      Path folder,
      StoreIdentity identity,
      StoreLimits limits,
      UnaryOperator<RecordStore> journalDisk,
      Map<RsmId, BridgeAddress> tokenBridges,
      Map<RsmId, BridgeAddress> inboxes)
      throws StoreException {
    StoreDatabase database = new StoreFolder(folder, identity, limits).open(inboxes, step -> {});
    try {
      BridgeStore store =
          new BridgeStore(database, identity, limits, journalDisk.apply(database), tokenBridges);
      store.journal.start();
      store.messages.start();
      return store;
    } catch (StoreException e) {
      database.close();
      throw e;
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>Fails without making the disk sick: with {@link ConflictingWriteException} or {@link
   * IllegalArgumentException} what must not be kept ({@link StoreWrite.HighWater} against [CERT-1],
   * a stream that is not the store's, more than {@link StoreLimits#commitBytesMax}), and with
   * IllegalStateException what exceeds {@link CommitQueue#COMMITS_MAX}. Frontiers behind the
   * durable ones, and bundles behind a frontier, are accepted and change nothing. Stages that
   * depend on the future run on the journal's thread and must be short.
   */
  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    CompletableFuture<Void> commit = journal.submit(writes);
    CompletableFuture<Void> _ =
        commit.whenComplete((durable, failure) -> {
          if (failure instanceof ConflictingWriteException) {
            contradiction = Optional.ofNullable(failure.getMessage());
          }
        });
    return commit;
  }

  /** The last commit that was refused with a {@link ConflictingWriteException}, in words. */
  public Optional<String> contradiction() {
    return contradiction;
  }

  /** From now on treats payloads as confidential: see {@link #eraser}. Call it once. */
  public void startErasing() {
    startErasing(PayloadEraser.PURGE_INTERVAL);
  }

  void startErasing(Duration purgeInterval) {
    PayloadEraser started = new PayloadEraser(database, this, purgeInterval);
    eraser = Optional.of(started);
    started.start();
    Path original = database.folder().resolve(StoreMigration.ORIGINAL);
    if (Files.exists(original)) {
      LOG.warn(
          "{} holds payloads from before a migration: delete it once you need no rollback",
          original);
    }
  }

  /** Deletes bundle bodies early, after {@link #startErasing()}; closed with this store. */
  public Optional<PayloadEraser> eraser() {
    return eraser;
  }

  @Override
  public boolean hasRoom(long bytes) {
    return journal.hasRoom(bytes);
  }

  @Override
  protected RecordStore records() {
    return database;
  }

  /** The life of each message, kept beside the journal; closed with this store. */
  public MessageIndex messages() {
    return messages;
  }

  /** Finalized contract state as it was last read. */
  public FinalizedState finalizedState() {
    return new FinalizedState(database);
  }

  /** Counters for the metrics page. */
  public StoreMetrics metrics() {
    return metrics;
  }

  /**
   * Why the disk is sick, if it is: for health. Only a restart, after the cause was removed, makes
   * it well.
   */
  public Optional<StoreException> failure() {
    return database.failure();
  }

  /** Why messages are shown no more, if they are not; all else goes on. */
  public Optional<StoreException> indexFailure() {
    return messages.failure();
  }

  /** Commits what still waits, then closes. Blocks; not from a stage that depends on a commit. */
  @Override
  public void close() {
    eraser.ifPresent(PayloadEraser::close);
    journal.close();
    messages.close();
    database.close();
  }
}
