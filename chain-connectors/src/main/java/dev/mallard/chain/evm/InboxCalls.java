package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.INBOX;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.id;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.unsigned;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.internal.abi.CertificateCallData;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;

/**
 * Encodes call data for the Inbox. The connector uses it, and so can programs that send their own
 * transactions.
 */
public final class InboxCalls {
  private InboxCalls() {}

  /** Returns the call data of {@code Inbox.deliver}, in hex ([DLV-1]). */
  public static String deliver(Delivery delivery) {
    CertificateCallData signed = CertificateCallData.of(delivery.signers(), delivery.signatures());
    Inbox.Certificate certificate =
        new Inbox.Certificate(
            unsigned(delivery.epoch().number()),
            unsigned(delivery.sequence()),
            delivery.header().toBytes(),
            signed.signers().toArrayUnsafe(),
            signed.signatures().toArrayUnsafe());
    List<Inbox.Entry> entries = delivery.entries().stream().map(InboxCalls::entry).toList();
    return INBOX.deliver(id(delivery.stream().source()), entries, certificate).encodeFunctionCall();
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
