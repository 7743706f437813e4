package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies certificates, and skips those for an attestation that already has a valid one.
 * Collectors choose different signers for the same attestation, but a replica needs only the first
 * certificate ([CERT-4]). Thread-safe.
 */
public final class CertificateCheck {
  /**
   * The number of valid certificates that are remembered, so that a second collector's certificate
   * for the same bundle needs no verification.
   */
  private static final int CACHE_SIZE = 256;

  /**
   * A cache entry for one valid certificate. It is locked during verification, so that a thread
   * with another certificate for the same attestation waits and reuses the result.
   */
  private static final class Slot {
    private volatile @Nullable Certificate valid;
  }

  private final CertificateVerifier verifier;
  private final List<Slot> slots = Stream.generate(Slot::new).limit(CACHE_SIZE).toList();

  public CertificateCheck(CertificateVerifier verifier) {
    this.verifier = verifier;
  }

  /**
   * Returns whether the validator set of the attestation's epoch is known, is trusted, and may
   * attest the bundle; see {@link CertificateVerifier#hasTrustedSigners}.
   */
  public boolean hasTrustedSigners(Attestation attestation) {
    return verifier.hasTrustedSigners(attestation);
  }

  /**
   * Returns a valid certificate for the same attestation as {@code offered}: the cached one if
   * there is one, otherwise {@code offered}. Returns empty if none is cached and {@code offered} is
   * invalid.
   */
  public Optional<Certificate> valid(Certificate offered) {
    Slot slot = slot(offered);
    synchronized (slot) {
      Certificate known = slot.valid;
      if (known != null && known.attestation().equals(offered.attestation())) {
        return Optional.of(known);
      }
      if (!verifier.isValid(offered)) {
        return Optional.empty();
      }
      slot.valid = offered;
      return Optional.of(offered);
    }
  }

  /** Caches a certificate that was assembled from verified signatures. Never blocks. */
  public void remember(Certificate valid) {
    slot(valid).valid = valid;
  }

  private Slot slot(Certificate certificate) {
    return slots.get(Math.floorMod(certificate.attestation().sequence(), CACHE_SIZE));
  }
}
