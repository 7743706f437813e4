package dev.mallard.chain.evm;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/** Call data for the Inbox, for programs that send their own transactions. */
public final class InboxCalls {
  private InboxCalls() {}

  /** The call of {@code Inbox.deliver}, in hex ([DLV-1]). */
  public static String deliver(Delivery delivery) {
    return BridgeAbi.deliver(delivery);
  }

  /** An entry as the Inbox's functions take it. */
  public static Inbox.Entry entry(OutboxEntry entry) {
    return new Inbox.Entry(
        BigInteger.valueOf(entry.index()),
        BridgeAddress.of(entry.sender().toArrayUnsafe()).toHex(),
        BridgeAddress.of(entry.recipient().toArrayUnsafe()).toHex(),
        BigInteger.valueOf(entry.gasLimit()),
        BigInteger.valueOf(entry.flags()),
        BridgeAbi.unsigned(entry.deadlineSeconds()),
        entry.fee(),
        entry.payload().toArrayUnsafe());
  }
}
