package dev.mallard.chain.ledger;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.Locale;
import org.apache.tuweni.bytes.Bytes;

/**
 * What somebody sends through a ledger.
 *
 * @param sender known to the recipient by this address; whoever may write to the ledger chooses it
 * @param recipient an account or a contract there
 * @param gasLimit for the recipient, where the destination counts gas
 */
public record LedgerMessage(
    BridgeAddress sender, BridgeAddress recipient, long gasLimit, Bytes payload) {
  /** Between two ledgers: with the rest of its block it fits a request to etcd. */
  public static final int PAYLOAD_BYTES_MAX = 1_545_000;

  /** Towards a chain with contracts: what its own Outbox allows. */
  public static final int CONTRACT_BYTES_MAX = 8_192;

  /** The same for gas: a message that fits no transaction would stop its stream. */
  public static final int GAS_MAX = 2_000_000;

  /**
   * Without its place in a stream. A ledger has no coins to pay a fee with.
   *
   * @throws IllegalArgumentException if the destination could not take it
   */
  OutboxEntry entry(boolean isForContract) {
    int bytesMax = isForContract ? CONTRACT_BYTES_MAX : PAYLOAD_BYTES_MAX;
    if (payload.size() > bytesMax || gasLimit < 0 || gasLimit > GAS_MAX) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a message to that chain has at most %d bytes and %d gas, got %d bytes and %d gas",
              bytesMax,
              GAS_MAX,
              payload.size(),
              gasLimit));
    }
    return new OutboxEntry(
        0,
        Bytes.wrap(sender.toBytes()),
        Bytes.wrap(recipient.toBytes()),
        gasLimit,
        isForContract ? OutboxEntry.RECEIPT : 0,
        0,
        BigInteger.ZERO,
        payload);
  }
}
