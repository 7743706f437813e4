package dev.mallard.store.index;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/** An account, and the role in which a search looks for it. */
public record MessageParty(Bytes account, Role role) {
  /** A token transfer has two of each: the TokenBridges, and its own accounts. */
  public enum Role {
    SENDER,
    RECIPIENT,
    ANY
  }

  /** Whether the account has that role in a message. */
  public boolean isOf(MessageRecord message) {
    return (role != Role.RECIPIENT && senders(message).contains(account))
        || (role != Role.SENDER && recipients(message).contains(account));
  }

  static List<Bytes> senders(MessageRecord message) {
    return both(message.sender(), message, TokenTransfer::sender);
  }

  static List<Bytes> recipients(MessageRecord message) {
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
