package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adopts the validator sets that certify a stream, and registers new validators as peers.
 * Thread-safe.
 */
public final class EpochTransitions {
  private static final Logger LOG = LoggerFactory.getLogger(EpochTransitions.class);

  private final StreamId stream;
  private final EpochTables tables;
  private final ReplicaPorts ports;

  /**
   * Creates the handler of a stream's validator set changes; {@code tables} holds the validator
   * sets of the stream's source chain.
   */
  public EpochTransitions(StreamId stream, EpochTables tables, ReplicaPorts ports) {
    this.stream = stream;
    this.tables = tables;
    this.ports = ports;
  }

  /** Adopts a validator set announced in the stream, and returns whether it was new. */
  public boolean onStream(EpochStart next) {
    return announceIfNew(next, tables.add(next));
  }

  /** Adopts the validator set that the local Inbox trusts, and returns whether it was new. */
  public boolean onChain(BelievedTable trusted) {
    return announceIfNew(trusted.start(), tables.settle(trusted));
  }

  /**
   * Adopts a validator set from the local chain's registry if the stream has not reached that epoch
   * yet.
   */
  public void onRegistry(StakeTable current) {
    if (current.epoch().compareTo(tables.newest().epoch()) > 0) {
      EpochStart next = new EpochStart(current, EpochStart.TO_COME);
      announceIfNew(next, tables.add(next));
    }
  }

  /**
   * Prunes the validator sets that only bundles up to {@code bundle} needed, but always keeps the
   * newest {@link EpochTables#KEPT_MAX} sets.
   */
  public void onSettled(long bundle, StreamJournal disk) {
    tables
        .onSettled(bundle)
        .ifPresent(
            oldest -> disk.commit(List.of(new StoreWrite.StakesDropped(stream, oldest)), () -> {}));
  }

  private boolean announceIfNew(EpochStart next, boolean isNew) {
    if (isNew) {
      String from =
          next.bundle() == EpochStart.TO_COME ? "a future bundle" : "bundle " + next.bundle();
      LOG.info("stream {}: new validator set, starting at {}: {}", stream, from, next.table());
      registerPeers(next);
    }
    return isNew;
  }

  /**
   * Registers a set's validators as peers. The handshake with each new peer needs a signature, so
   * this runs on the signing pool and is retried while the signer is unreachable.
   */
  private void registerPeers(EpochStart next) {
    ports
        .signing()
        .post(
            () -> {
              try {
                ports.peers().addPeers(next.table());
              } catch (SignerUnavailableException unavailable) {
                registerPeers(next);
              }
            },
            () ->
                LOG.error(
                    "stream {}: failed to add the new validators of {} as peers",
                    stream,
                    next.table()));
  }
}
