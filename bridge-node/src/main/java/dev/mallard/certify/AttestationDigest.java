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
 * What validators sign under an attestation, as the destination checks it ([CERT-1]). Remembers
 * what it hashed.
 */
public final class AttestationDigest {
  /** A power of two; all replicas attest the same bundles, one soon after the other. */
  private static final int REMEMBERED = 256;

  private final AttestationText text;
  private final AtomicReferenceArray<@Nullable Digested> remembered =
      new AtomicReferenceArray<>(REMEMBERED);

  private final AtomicReferenceArray<@Nullable Attested> attested =
      new AtomicReferenceArray<>(REMEMBERED);

  private record Attested(BundleHeader header, Attestation attestation) {}

  private record Digested(Attestation attestation, Hash32 digest) {}

  /** For one destination, in the version 1 domain. */
  public AttestationDigest(RsmId destination, BridgeAddress inbox) {
    this(destination, inbox, Optional.empty());
  }

  /** For one destination: in the version 2 domain if the connection names the source's Outbox. */
  public AttestationDigest(
      RsmId destination, BridgeAddress inbox, Optional<BridgeAddress> sourceOutbox) {
    text = new AttestationText(destination, inbox, sourceOutbox);
  }

  /** What a replica that built a bundle with this header says of it. Any thread. */
  public Attestation attestation(BundleHeader header) {
    int slot = (int) header.sequence() & (REMEMBERED - 1);
    Attested known = attested.get(slot);
    if (known == null || !known.header().equals(header)) {
      known = new Attested(header, Attestations.of(header));
      attested.set(slot, known);
    }
    return known.attestation();
  }

  /** The 32 bytes that are signed. Any thread. */
  public Hash32 of(Attestation attestation) {
    int slot = (int) attestation.sequence() & (REMEMBERED - 1);
    Digested known = remembered.get(slot);
    if (known == null || !known.attestation().equals(attestation)) {
      known = new Digested(attestation, KeccakAccumulator.keccak(text(attestation)));
      remembered.set(slot, known);
    }
    return known.digest();
  }

  /** The text that is signed: the digest is its keccak256. */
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
