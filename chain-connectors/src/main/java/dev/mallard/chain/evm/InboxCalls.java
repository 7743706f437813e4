package dev.mallard.chain.evm;

import dev.mallard.chain.Delivery;

/** Call data for the Inbox, for programs that send their own transactions. */
public final class InboxCalls {
  private InboxCalls() {}

  /** The call of {@code Inbox.deliver}, in hex ([DLV-1]). */
  public static String deliver(Delivery delivery) {
    return BridgeAbi.deliver(delivery);
  }
}
