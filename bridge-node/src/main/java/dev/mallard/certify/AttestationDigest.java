package dev.mallard.certify;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.chain.AttestationText;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Computes and caches the digest that validators sign for an attestation, and that the destination
 * verifies ([CERT-1]).
 */
public final class AttestationDigest {
  /**
   * The size of each cache, which must be a power of two. Caching pays off because all replicas
   * attest the same bundles at about the same time.
   */
  private static final int REMEMBERED = 256;

  private final AttestationText text;
  private final AtomicReferenceArray<@Nullable Digested> remembered =
      new AtomicReferenceArray<>(REMEMBERED);

  private final AtomicReferenceArray<@Nullable Attested> attested =
      new AtomicReferenceArray<>(REMEMBERED);

  private record Attested(BundleHeader header, Attestation attestation) {}

  private record Digested(Attestation attestation, Hash32 digest) {}

  /** Creates a digest calculator for one destination, using version 1 of the signing domain. */
  public AttestationDigest(RsmId destination, BridgeAddress inbox) {
    this(destination, inbox, Optional.empty());
  }

  /**
   * Creates a digest calculator for one destination. It uses version 2 of the signing domain if the
   * connection names the source's Outbox, and version 1 otherwise.
   */
  public AttestationDigest(
      RsmId destination, BridgeAddress inbox, Optional<BridgeAddress> sourceOutbox) {
    text = new AttestationText(destination, inbox, sourceOutbox);
  }

  /** Returns the attestation that a replica signs for a bundle with this header. Thread-safe. */
  public Attestation attestation(BundleHeader header) {
    int slot = (int) header.sequence() & (REMEMBERED - 1);
    Attested known = attested.get(slot);
    if (known == null || !known.header().equals(header)) {
      known = new Attested(header, Attestations.of(header));
      attested.set(slot, known);
    }
    return known.attestation();
  }

  /** Returns the 32-byte digest to sign. Thread-safe. */
  public Hash32 of(Attestation attestation) {
    int slot = (int) attestation.sequence() & (REMEMBERED - 1);
    Digested known = remembered.get(slot);
    if (known == null || !known.attestation().equals(attestation)) {
      known = new Digested(attestation, KeccakAccumulator.keccak(text(attestation)));
      remembered.set(slot, known);
    }
    return known.digest();
  }

  /** Returns the EIP-712 encoding of an attestation, whose keccak256 hash is the digest. */
  public byte[] text(Attestation attestation) {
    return text.of(
        attestation.stream(),
        attestation.epoch(),
        attestation.sequence(),
        attestation.count(),
        attestation.acc(),
        attestation.header());
  }
}
