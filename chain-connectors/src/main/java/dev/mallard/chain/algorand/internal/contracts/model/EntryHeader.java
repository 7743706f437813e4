package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** The fields of an entry, without its index, and with a hash in place of its payload. */
public record EntryHeader(
    BridgeAddress sender,
    BridgeAddress recipient,
    long gasLimit,
    int flags,
    long deadline,
    BigInteger fee,
    Hash32 payloadHash) {
  public static final String TYPE = "(byte[20],byte[20],uint32,uint8,uint64,uint96,byte[32])";

  /**
   * Returns an entry's header.
   *
   * @throws IllegalArgumentException if the sender or the recipient does not have 20 bytes
   */
  public static EntryHeader of(OutboxEntry entry) {
    return new EntryHeader(
        BridgeAddress.of(entry.sender().toArray()),
        BridgeAddress.of(entry.recipient().toArray()),
        entry.gasLimit(),
        entry.flags(),
        entry.deadlineSeconds(),
        entry.fee(),
        KeccakAccumulator.keccak(entry.payload().toArrayUnsafe()));
  }

  /** Decodes a tuple of {@link #TYPE}. */
  public static EntryHeader of(AbiValues v) {
    return new EntryHeader(
        v.bridgeAddress(0),
        v.bridgeAddress(1),
        v.uint64(2),
        (int) v.uint64(3),
        v.uint64(4),
        v.wide(5),
        v.hash(6));
  }

  /** Returns the whole entry, or empty if the payload has another hash. */
  public Optional<OutboxEntry> entry(long index, Bytes payload) {
    if (!KeccakAccumulator.keccak(payload.toArrayUnsafe()).equals(payloadHash)) {
      return Optional.empty();
    }
    return Optional.of(
        new OutboxEntry(
            index,
            Bytes.wrap(sender.toBytes()),
            Bytes.wrap(recipient.toBytes()),
            gasLimit,
            flags,
            deadline,
            fee,
            payload.copy()));
  }

  public List<Object> fields() {
    return List.of(sender, recipient, gasLimit, flags, deadline, fee, payloadHash);
  }
}
