package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A token transfer, as a TokenBridge encodes it in a message payload (TransferPayload.sol).
 *
 * @param head the first 100 bytes of the payload: origin chain (8), token (20), amount (32), refund
 *     address (20) and recipient (20). If the transfer calls the recipient, the sender (20)
 *     follows, for 120 bytes in total
 */
public record TokenTransfer(Bytes head) {
  /** The payload size of a transfer without a call. A route's rejections are shorter. */
  public static final int HEAD_BYTES = 100;

  private static final int ROUTE_AMOUNT_BITS = 128;
  private static final int ADDRESS_BYTES = BridgeAddress.ADDRESS_BYTES;
  private static final int CALL_HEAD_BYTES = HEAD_BYTES + ADDRESS_BYTES;

  public TokenTransfer {
    if (head.size() != HEAD_BYTES && head.size() != CALL_HEAD_BYTES) {
      throw new IllegalArgumentException("invalid transfer length: " + head.size() + " bytes");
    }
  }

  /**
   * Decodes the transfer in a TokenBridge message, or returns empty if the payload is truncated.
   * The bytes are copied, so the result does not retain the payload.
   */
  public static Optional<TokenTransfer> read(Bytes payload) {
    int length = payload.size() > HEAD_BYTES ? CALL_HEAD_BYTES : HEAD_BYTES;
    return payload.size() < length
        ? Optional.empty()
        : Optional.of(new TokenTransfer(payload.slice(0, length).copy()));
  }

  /**
   * Returns whether an entry has the form in which a token route of its source sends a transfer
   * (TokenRoute.sol). Any contract can send that form, so it does not show that tokens move.
   */
  public static boolean hasRouteForm(RsmId source, OutboxEntry entry) {
    return entry.flags() == OutboxEntry.RECEIPT
        && entry.payload().size() == HEAD_BYTES
        && entry.payload().getLong(0) == source.value()
        && new TokenTransfer(entry.payload()).isRouteAmount();
  }

  private boolean isRouteAmount() {
    return amount().signum() > 0 && amount().bitLength() <= ROUTE_AMOUNT_BITS;
  }

  /** Returns the id of the token's origin chain. */
  public long homeChain() {
    return head.getLong(0);
  }

  /** Returns the token's address on its origin chain, or zero for that chain's native token. */
  public BridgeAddress homeToken() {
    return address(8);
  }

  /** Returns the amount, in the token's smallest unit. */
  public BigInteger amount() {
    return head.slice(28, 32).toUnsignedBigInteger();
  }

  /** Returns the account that is refunded if the transfer fails. */
  public BridgeAddress refundTo() {
    return address(60);
  }

  /** Returns the account that receives the tokens. */
  public BridgeAddress recipient() {
    return address(80);
  }

  /** Returns whether the transfer also calls the recipient's code. */
  public boolean hasCall() {
    return head.size() > HEAD_BYTES;
  }

  /**
   * Returns the sender. Only a transfer with a call encodes it. For other transfers this returns
   * the refund address, which is the sender unless it sent on behalf of another account.
   */
  public BridgeAddress sender() {
    return hasCall() ? address(HEAD_BYTES) : refundTo();
  }

  /** Returns the sender, the refund address and the recipient, without duplicates. */
  public List<BridgeAddress> accounts() {
    return List.of(sender(), refundTo(), recipient()).stream().distinct().toList();
  }

  private BridgeAddress address(int offset) {
    return BridgeAddress.of(head.slice(offset, ADDRESS_BYTES).toArray());
  }
}
