package dev.mallard.node.store.index;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/** A search criterion: an account and the role that it must have in a message. */
public record MessageParty(Bytes account, Role role) {
  /**
   * The role of an account in a message. In a token transfer, both the source's TokenBridge and the
   * account that sends the tokens count as senders. Likewise, both the destination's TokenBridge
   * and the account that receives the tokens count as recipients.
   */
  public enum Role {
    SENDER,
    RECIPIENT,
    ANY
  }

  /** Returns whether the account has this role in the given message. */
  public boolean matches(MessageRecord message) {
    return (role != Role.RECIPIENT && isSenderOf(message))
        || (role != Role.SENDER && recipients(message).contains(account));
  }

  private boolean isSenderOf(MessageRecord message) {
    List<Bytes> senders = senders(message);
    return senders.contains(account)
        || (message.ticket().isPresent() && senders.contains(TransferAccounts.prefix(account)));
  }

  /**
   * Returns the addresses that count as the message's sender. A transfer from Algorand holds only
   * the first 12 bytes of its sender's address, in its {@link MessageRecord#ticket ticket}, so that
   * prefix is returned.
   */
  private static List<Bytes> senders(MessageRecord message) {
    return message
        .ticket()
        .map(ticket -> List.of(message.sender(), TransferAccounts.prefix(ticket)))
        .orElseGet(() -> both(message.sender(), message, TokenTransfer::sender));
  }

  private static List<Bytes> recipients(MessageRecord message) {
    return both(message.recipient(), message, TokenTransfer::recipient);
  }

  private static List<Bytes> both(
      Bytes outer, MessageRecord message, Function<TokenTransfer, BridgeAddress> inner) {
    return message
        .transfer()
        .map(transfer -> List.of(outer, Bytes.wrap(inner.apply(transfer).toBytes())))
        .orElse(List.of(outer));
  }
}
