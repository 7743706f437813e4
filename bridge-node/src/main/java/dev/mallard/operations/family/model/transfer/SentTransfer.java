package dev.mallard.operations.family.model.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.stake.BridgeAddress;
import java.util.Optional;

/**
 * A transfer that its source has sent.
 *
 * @param sender the 20-byte form of the account that called the TokenBridge
 * @param transaction the transaction's id in hex, or an empty string if its block was not found
 * @param ticket the name of the transfer's permanent record, if the source keeps one
 * @param isRouted whether a listed token route has sent it
 */
public record SentTransfer(
    MessageId id,
    BridgeAddress sender,
    String transaction,
    Optional<BridgeAddress> ticket,
    boolean isRouted) {
  /** Creates a transfer of the TokenBridge. */
  public SentTransfer(
      MessageId id, BridgeAddress sender, String transaction, Optional<BridgeAddress> ticket) {
    this(id, sender, transaction, ticket, /* isRouted= */ false);
  }
}
