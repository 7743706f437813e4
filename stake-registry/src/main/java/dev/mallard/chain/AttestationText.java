package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.Optional;

/**
 * Builds the EIP-712 encoding of an attestation ([CERT-1]), as the Inbox of an EVM chain verifies
 * it. The encoding is bound to the destination's chain id and Inbox.
 */
public final class AttestationText {
  private static final Hash32 TYPE =
      TypedData.hash(
          "Attestation(uint64 source,uint64 destination,uint64 epoch,uint64 sequence,uint64"
              + " count,bytes32 acc,bytes32 header)");

  private final Hash32 domain;

  /**
   * Creates an encoder for version 1 of the EIP-712 domain, which includes the destination's chain
   * id and Inbox but no Outbox.
   */
  public AttestationText(RsmId destination, BridgeAddress inbox) {
    this(destination, inbox, Optional.empty());
  }

  /**
   * Creates an encoder for the given Inbox. If {@code sourceOutbox} is present, it uses version 2
   * of the EIP-712 domain, which includes that address; otherwise it uses version 1.
   */
  public AttestationText(
      RsmId destination, BridgeAddress inbox, Optional<BridgeAddress> sourceOutbox) {
    domain =
        sourceOutbox
            .map(outbox -> TypedData.domain(destination, inbox, outbox))
            .orElseGet(() -> TypedData.domain(destination, inbox));
  }

  /** Returns the encoded attestation, whose keccak256 hash is the digest to sign. */
  public byte[] of(
      StreamId stream, Epoch epoch, long sequence, long count, Hash32 acc, Hash32 header) {
    return TypedData.text(
        domain,
        TypedData.hash(
            TYPE.toBytes(),
            TypedData.word(stream.source().value()),
            TypedData.word(stream.destination().value()),
            TypedData.word(epoch.number()),
            TypedData.word(sequence),
            TypedData.word(count),
            acc.toBytes(),
            header.toBytes()));
  }
}
