package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.unsigned;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.internal.abi.DeliverCallData;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.HexFormat;

/**
 * Encodes call data for the Inbox. The connector uses it, and so can programs that send their own
 * transactions.
 */
public final class InboxCalls {
  private InboxCalls() {}

  /** Returns the call data of {@code Inbox.deliver}, in hex ([DLV-1]). */
  public static String deliver(Delivery delivery) {
    return "0x" + HexFormat.of().formatHex(DeliverCallData.of(delivery));
  }

  /** Converts an entry to the struct that the Inbox's functions take. */
  public static Inbox.Entry entry(OutboxEntry entry) {
    return new Inbox.Entry(
        BigInteger.valueOf(entry.index()),
        BridgeAddress.of(entry.sender().toArrayUnsafe()).toHex(),
        BridgeAddress.of(entry.recipient().toArrayUnsafe()).toHex(),
        BigInteger.valueOf(entry.gasLimit()),
        BigInteger.valueOf(entry.flags()),
        unsigned(entry.deadlineSeconds()),
        entry.fee(),
        entry.payload().toArrayUnsafe());
  }
}
