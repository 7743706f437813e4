package dev.mallard.operations.family.model.transfer;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/**
 * The 32-byte accounts behind a transfer's 20-byte addresses ([AVM-6]). Each is empty if it is
 * unknown.
 */
public record TransferAccounts(Bytes sender, Bytes recipient, Bytes refundTo) {
  public static final TransferAccounts NONE =
      new TransferAccounts(Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY);

  private static final int ACCOUNT_BYTES = 32;
  private static final int ACCOUNT_OFFSET = 120;
  private static final int PREFIX_BYTES = 12;

  /**
   * Reads the recipient's 32-byte account from a transfer's payload. The transfer's sender has
   * supplied that account, so it may not match the payload's 20-byte recipient address.
   */
  public static TransferAccounts of(OutboxEntry transfer) {
    return isApplication(transfer.recipient())
            && transfer.payload().size() == ACCOUNT_OFFSET + ACCOUNT_BYTES
        ? NONE.withRecipient(transfer.payload().slice(ACCOUNT_OFFSET).copy())
        : NONE;
  }

  public TransferAccounts withRecipient(Bytes account) {
    return new TransferAccounts(sender, account, refundTo);
  }

  /**
   * Returns whether a ticket, the key under which the TokenBridge stores a transfer's record,
   * belongs to the sender with the given address.
   */
  public static boolean isTicketOf(BridgeAddress ticket, BridgeAddress sender) {
    return prefix(ticket).equals(prefix(sender));
  }

  /**
   * Returns whether an address is the id of an Algorand application, padded with zeros to 20 bytes
   * ([AVM-1]).
   */
  public static boolean isApplication(Bytes address) {
    return address.size() == BridgeAddress.ADDRESS_BYTES
        && prefix(address).isZero()
        && !address.isZero();
  }

  /**
   * Returns the leading bytes of an address. The keys under which the TokenBridge stores a sender's
   * transfers (its tickets) begin with the same bytes as that sender's address.
   */
  public static Bytes prefix(Bytes address) {
    return address.slice(0, Math.min(PREFIX_BYTES, address.size()));
  }

  public static Bytes prefix(BridgeAddress address) {
    return prefix(Bytes.wrap(address.toBytes()));
  }
}
