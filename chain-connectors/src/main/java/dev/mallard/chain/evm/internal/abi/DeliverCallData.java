package dev.mallard.chain.evm.internal.abi;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.Hash;

/**
 * Encodes {@code Inbox.deliver} directly, because the generated wrapper is slow for many entries.
 */
public final class DeliverCallData {
  private static final byte[] SELECTOR =
      Arrays.copyOf(
          Hash.sha3(
              ("deliver(uint64,(uint64,address,address,uint32,uint8,uint64,uint96,bytes)[],"
                      + "(uint64,uint64,bytes32,bytes,bytes))")
                  .getBytes(StandardCharsets.US_ASCII)),
          4);
  private static final int WORD = 32;
  private static final int ARGUMENTS_HEAD = 3 * WORD;
  private static final int ENTRY_HEAD = 8 * WORD;
  private static final int CERTIFICATE_HEAD = 5 * WORD;
  private static final int FEE_BITS = 96;

  private final ByteBuffer out;

  private DeliverCallData(int size) {
    this.out = ByteBuffer.allocate(SELECTOR.length + size).put(SELECTOR);
  }

  /**
   * Returns the call data of a delivery.
   *
   * @throws IllegalArgumentException if a field does not fit its Solidity type
   */
  public static byte[] of(Delivery delivery) {
    CertificateCallData signed = CertificateCallData.of(delivery.signers(), delivery.signatures());
    int certificateAt = ARGUMENTS_HEAD + WORD;
    for (OutboxEntry entry : delivery.entries()) {
      certificateAt += WORD + ENTRY_HEAD + size(entry.payload());
    }
    int signaturesAt = CERTIFICATE_HEAD + size(signed.signers());
    DeliverCallData data =
        new DeliverCallData(certificateAt + signaturesAt + size(signed.signatures()));
    data.word(delivery.stream().source().value());
    data.word(ARGUMENTS_HEAD);
    data.word(certificateAt);
    data.entries(delivery.entries());
    data.word(delivery.epoch().number());
    data.word(delivery.sequence());
    data.word(delivery.header().toBytes());
    data.word(CERTIFICATE_HEAD);
    data.word(signaturesAt);
    data.bytes(signed.signers());
    data.bytes(signed.signatures());
    return data.out.array();
  }

  private void entries(List<OutboxEntry> entries) {
    word(entries.size());
    int offset = entries.size() * WORD;
    for (OutboxEntry entry : entries) {
      word(offset);
      offset += ENTRY_HEAD + size(entry.payload());
    }
    for (OutboxEntry entry : entries) {
      requireFits(entry);
      word(entry.index());
      word(entry.sender().toArrayUnsafe());
      word(entry.recipient().toArrayUnsafe());
      word(entry.gasLimit());
      word(entry.flags());
      word(entry.deadlineSeconds());
      word(entry.fee().toByteArray());
      word(ENTRY_HEAD);
      bytes(entry.payload());
    }
  }

  private static void requireFits(OutboxEntry entry) {
    boolean hasAddresses =
        entry.sender().size() == BridgeAddress.ADDRESS_BYTES
            && entry.recipient().size() == BridgeAddress.ADDRESS_BYTES;
    boolean hasNumbers =
        entry.index() >= 0
            && entry.gasLimit() >>> Integer.SIZE == 0
            && entry.flags() >>> Byte.SIZE == 0;
    if (!hasAddresses
        || !hasNumbers
        || entry.fee().signum() < 0
        || entry.fee().bitLength() > FEE_BITS) {
      throw new IllegalArgumentException(
          "entry " + entry.index() + " has a field that does not fit the Inbox's types");
    }
  }

  private void word(long unsigned) {
    out.position(out.position() + WORD - Long.BYTES).putLong(unsigned);
  }

  private void word(byte[] value) {
    out.position(out.position() + WORD - value.length).put(value);
  }

  private void bytes(Bytes value) {
    int end = out.position() + size(value);
    word(value.size());
    out.put(value.toArrayUnsafe()).position(end);
  }

  /** Returns the encoded size of a byte array: its length, and its content in whole words. */
  private static int size(Bytes value) {
    return WORD + Math.ceilDiv(value.size(), WORD) * WORD;
  }
}
