package dev.mallard.chain.ledger;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/**
 * Where the two streams with one other RSM stand: what Outbox and Inbox keep on a chain with
 * contracts.
 *
 * @param hasContracts whether the other one has: its messages are short, and their senders get
 *     answers
 * @param firstEpoch of the ledger's own validators: those who certify the first entries
 * @param sent what has left ([OUT-1])
 * @param confirmed so many entries of it are executed there, by their receipts
 * @param bookmark how far whoever sends has come in a source of its own; see {@link
 *     LedgerDesk#sendFrom}
 * @param accepted what has arrived ([DLV-1])
 */
public record LinkState(
    boolean hasContracts,
    Epoch firstEpoch,
    Position sent,
    long confirmed,
    Bytes bookmark,
    Position accepted,
    Belief believed) {

  /** A place in a stream: behind so many entries, in so many bundles, with this accumulator. */
  public record Position(long count, long bundles, Hash32 acc) {
    static final Position START = new Position(0, 0, Hash32.ZERO);
  }

  /**
   * Whose certificates count.
   *
   * @param namedAt the block that names the validators
   * @param endSeconds the last second in which they are believed ([EPOCH-5])
   */
  public record Belief(Epoch epoch, long namedAt, long endSeconds) {}

  /** Entries that the ledger must keep, because no receipt covers them yet. */
  public long unconfirmed() {
    return sent.count() - confirmed;
  }

  LinkState withSent(Position next) {
    return new LinkState(hasContracts, firstEpoch, next, confirmed, bookmark, accepted, believed);
  }

  LinkState withBookmark(Bytes next) {
    return new LinkState(hasContracts, firstEpoch, sent, confirmed, next, accepted, believed);
  }

  LinkState withAccepted(Position next, long confirmedNow) {
    return new LinkState(hasContracts, firstEpoch, sent, confirmedNow, bookmark, next, believed);
  }

  LinkState withBelief(Belief next) {
    return new LinkState(hasContracts, firstEpoch, sent, confirmed, bookmark, accepted, next);
  }
}
