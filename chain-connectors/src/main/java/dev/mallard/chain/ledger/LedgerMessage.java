package dev.mallard.chain.ledger;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.Locale;
import org.apache.tuweni.bytes.Bytes;

/**
 * A message to send from a ledger.
 *
 * @param sender the address that the recipient sees as the sender; any writer of the ledger can
 *     choose it freely
 * @param recipient an account or contract on the destination
 * @param gasLimit the gas available to the recipient, if the destination meters gas
 */
public record LedgerMessage(
    BridgeAddress sender, BridgeAddress recipient, long gasLimit, Bytes payload) {
  /**
   * The largest payload between two ledgers. Together with the rest of its block, it fits into one
   * etcd request.
   */
  public static final int PAYLOAD_BYTES_MAX = 1_545_000;

  /**
   * The largest payload for a chain with contracts, equal to the limit of that chain's own Outbox.
   */
  public static final int CONTRACT_BYTES_MAX = 8_192;

  /**
   * The highest gas limit of a message, equal to an Outbox's limit. A message that fits into no
   * transaction would block its stream.
   */
  public static final int GAS_MAX = 2_000_000;

  /**
   * Returns this message as an entry that has no index yet. Its fee is zero, because a ledger has
   * no native token.
   *
   * @throws IllegalArgumentException if the payload or the gas limit exceeds the destination's
   *     limits
   */
  OutboxEntry entry(boolean isForContract) {
    int bytesMax = isForContract ? CONTRACT_BYTES_MAX : PAYLOAD_BYTES_MAX;
    if (payload.size() > bytesMax || gasLimit < 0 || gasLimit > GAS_MAX) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a message to that chain may have at most %d bytes and %d gas, got %d bytes and %d"
                  + " gas",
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
