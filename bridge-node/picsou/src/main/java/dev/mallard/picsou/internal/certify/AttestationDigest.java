package dev.mallard.picsou.internal.certify;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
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
  private static final int CACHE_SIZE = 256;

  private final AttestationText text;
  private final AtomicReferenceArray<@Nullable CachedDigest> digestCache =
      new AtomicReferenceArray<>(CACHE_SIZE);

  private final AtomicReferenceArray<@Nullable CachedAttestation> attestationCache =
      new AtomicReferenceArray<>(CACHE_SIZE);

  private record CachedAttestation(BundleHeader header, Attestation attestation) {}

  private record CachedDigest(Attestation attestation, Hash32 digest) {}

  /** Creates a digest calculator for one destination, using version 1 of the EIP-712 domain. */
  public AttestationDigest(RsmId destination, BridgeAddress inbox) {
    this(destination, inbox, Optional.empty());
  }

  /**
   * Creates a digest calculator for one destination. If {@code sourceOutbox} is present, digests
   * use version 2 of the EIP-712 domain, which includes that address; otherwise they use version 1.
   */
  public AttestationDigest(
      RsmId destination, BridgeAddress inbox, Optional<BridgeAddress> sourceOutbox) {
    text = new AttestationText(destination, inbox, sourceOutbox);
  }

  /** Returns the attestation that a replica signs for a bundle with this header. Thread-safe. */
  public Attestation attestation(BundleHeader header) {
    int slot = (int) header.sequence() & (CACHE_SIZE - 1);
    CachedAttestation known = attestationCache.get(slot);
    if (known == null || !known.header().equals(header)) {
      known = new CachedAttestation(header, Attestations.of(header));
      attestationCache.set(slot, known);
    }
    return known.attestation();
  }

  /** Returns the 32-byte digest to sign. Thread-safe. */
  public Hash32 of(Attestation attestation) {
    int slot = (int) attestation.sequence() & (CACHE_SIZE - 1);
    CachedDigest known = digestCache.get(slot);
    if (known == null || !known.attestation().equals(attestation)) {
      known = new CachedDigest(attestation, KeccakAccumulator.keccak(text(attestation)));
      digestCache.set(slot, known);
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
