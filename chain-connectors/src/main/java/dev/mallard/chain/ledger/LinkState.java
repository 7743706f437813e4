package dev.mallard.chain.ledger;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/**
 * The state of a ledger's outgoing and incoming streams with one remote RSM. On a chain with
 * contracts, the Outbox and the Inbox keep this state.
 *
 * @param hasContracts whether the remote RSM has contracts; if so, messages to it have a lower size
 *     limit, and the ledger reports a message's outcome to the sending contract on request
 * @param firstEpoch the ledger's own epoch whose validators certify the first outgoing entries
 * @param sent the position of the outgoing stream ([OUT-1])
 * @param confirmed the index of the last sent entry whose outcome a receipt has reported, or 0 if
 *     there is none
 * @param bookmark how far the sending application has read its own data source; see {@link
 *     LedgerDesk#sendFrom}
 * @param accepted the position of the incoming stream ([DLV-1])
 * @param believed the validator set that the ledger trusts for the remote RSM
 */
public record LinkState(
    boolean hasContracts,
    Epoch firstEpoch,
    Position sent,
    long confirmed,
    Bytes bookmark,
    Position accepted,
    Belief believed) {

  /**
   * A position in a stream: the numbers of entries and bundles so far, and the accumulator after
   * them.
   */
  public record Position(long count, long bundles, Hash32 acc) {
    static final Position START = new Position(0, 0, Hash32.ZERO);
  }

  /**
   * A reference to the validator set that the ledger trusts for the remote RSM.
   *
   * @param namedAt the number of the ledger block that contains the set
   * @param endSeconds the last second of its trusting period ([EPOCH-5])
   */
  public record Belief(Epoch epoch, long namedAt, long endSeconds) {}

  /**
   * Returns the number of sent entries that no receipt covers yet, and that the ledger must
   * therefore keep.
   */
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

  LinkState withTrustedSet(Belief next) {
    return new LinkState(hasContracts, firstEpoch, sent, confirmed, bookmark, accepted, next);
  }
}
