package dev.mallard.node.store;

import dev.mallard.node.store.index.IndexColumns;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.RocksMessageIndex;
import dev.mallard.picsou.internal.journal.ConflictingWriteException;
import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.journal.PayloadEraser;
import dev.mallard.picsou.internal.journal.RocksJournal;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's durable state ([G-3]): the journal and the message index in one RocksDB database.
 * Once the future of a {@link #commit} has completed successfully, its writes survive any crash. A
 * folder that is damaged or belongs to another replica is refused and never repaired.
 */
public final class BridgeStore extends RocksJournal {
  /** All column families of the database. */
  public static final List<Family> FAMILIES =
      Stream.concat(
              JournalColumns.FAMILIES.stream(),
              Stream.of(
                  IndexColumns.MESSAGE,
                  IndexColumns.STAGE,
                  IndexColumns.ARRIVAL,
                  IndexColumns.TRANSACTION,
                  IndexColumns.SENDER))
          .toList();

  private static final Logger LOG = LoggerFactory.getLogger(BridgeStore.class);

  private final StoreDatabase database;
  private final RocksMessageIndex messages;
  private volatile Optional<PayloadEraser> eraser = Optional.empty();
  private volatile Optional<String> contradiction = Optional.empty();

  private BridgeStore(
      StoreDatabase database,
      StoreIdentity identity,
      StoreLimits limits,
      RecordStore journalDisk,
      Map<RsmId, BridgeAddress> tokenBridges)
      throws StoreException {
    super(database, journalDisk, identity, limits);
    this.database = database;
    this.messages =
        new RocksMessageIndex(database, identity.rsm(), limits, metrics(), tokenBridges);
  }

  /**
   * Opens a replica's store, or creates it in an absent or empty folder. Migrates an older store.
   * Blocks.
   *
   * @throws StoreException if the folder belongs to another replica, chain or program, or is of a
   *     newer version, damaged, in use by another process or not writable; the stored records are
   *     then left unchanged
   */
  public static BridgeStore open(Path folder, StoreIdentity identity, StoreLimits limits)
      throws StoreException {
    return open(folder, identity, limits, UnaryOperator.identity(), Map.of(), Map.of());
  }

  /**
   * Opens or creates a replica's store, with a wrapper around the journal's disk and the contract
   * addresses that the store needs.
   *
   * @param journalDisk wraps the database to which the journal writes, to emulate slower or less
   *     reliable disks
   * @param tokenBridges the known TokenBridge of each chain, so that token transfers can be found
   *     by account
   * @param inboxes the remote chains' Inboxes, which are the signing domains of attestations; a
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
      store.start();
      store.messages.start();
      return store;
    } catch (StoreException e) {
      database.close();
      throw e;
    }
  }

  /**
   * Deletes the message index of a stopped node, and changes no record of the journal. It needs no
   * bridge key.
   *
   * @param outgoing any stream from the node's chain
   */
  public static void clearIndex(Path folder, StreamId outgoing) throws IOException {
    StoreIdentity anyKey =
        new StoreIdentity(
            outgoing.source(),
            BridgeAddress.of(new byte[BridgeAddress.ADDRESS_BYTES]),
            List.of(outgoing));
    new StoreFolder(folder, anyKey, StoreLimits.defaults()).clearIndex();
  }

  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    CompletableFuture<Void> commit = super.commit(writes);
    CompletableFuture<Void> _ =
        commit.whenComplete((durable, failure) -> {
          if (failure instanceof ConflictingWriteException) {
            contradiction = Optional.ofNullable(failure.getMessage());
          }
        });
    return commit;
  }

  /**
   * Returns the message of the last {@link ConflictingWriteException} with which a commit was
   * refused.
   */
  public Optional<String> contradiction() {
    return contradiction;
  }

  /**
   * Starts the {@link #eraser}, which keeps payloads confidential by removing bundle bodies from
   * disk once they are no longer needed. Call only once.
   */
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
          "{} holds payloads from before a migration: delete it once you no longer need to roll"
              + " back",
          original);
    }
  }

  /**
   * Returns the eraser that removes confidential bundle bodies from disk once they are no longer
   * needed, or empty before {@link #startErasing()}. It is closed with this store.
   */
  public Optional<PayloadEraser> eraser() {
    return eraser;
  }

  /**
   * Returns the index of each message's progress, which is kept beside the journal and closed with
   * this store.
   */
  public MessageIndex messages() {
    return messages;
  }

  /** Returns the stored copy of the finalized contract state that was last read. */
  public FinalizedState finalizedState() {
    return new FinalizedState(database);
  }

  /** Returns whether a compaction is due or running, so that a benchmark can wait for it. */
  public boolean isCompacting() throws StoreException {
    return database.isCompacting();
  }

  /**
   * Returns the disk error that has put the store into the failed state, if any, for health checks.
   * Only a restart, after the cause is removed, clears it.
   */
  public Optional<StoreException> failure() {
    return database.failure();
  }

  /**
   * Returns the error that has disabled the message index, if any. The rest of the node keeps
   * working.
   */
  public Optional<StoreException> indexFailure() {
    return messages.failure();
  }

  /**
   * Commits the queued writes, then closes the store. Blocks, so it must not be called from a
   * callback on a commit's future, which runs on the journal's thread.
   */
  @Override
  public void close() {
    eraser.ifPresent(PayloadEraser::close);
    messages.close();
    super.close();
  }
}
