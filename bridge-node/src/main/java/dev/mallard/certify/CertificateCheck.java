package dev.mallard.certify;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies one certificate for each statement. Collectors choose different signers, and a replica
 * needs only the first certificate ([CERT-4]). Safe for any thread.
 */
public final class CertificateCheck {
  private static final int REMEMBERED = 256;

  /** Its lock makes a second copy wait for the verdict on the first. */
  private static final class Slot {
    private volatile @Nullable Certificate valid;
  }

  private final CertificateVerifier verifier;
  private final List<Slot> slots = Stream.generate(Slot::new).limit(REMEMBERED).toList();

  /** Nothing is remembered yet. */
  public CertificateCheck(CertificateVerifier verifier) {
    this.verifier = verifier;
  }

  /** See {@link CertificateVerifier#isJudged}. */
  public boolean isJudged(Attestation said) {
    return verifier.isJudged(said);
  }

  /** A valid certificate for the offered statement: a remembered one, or else the offered one. */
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

  /** Remembers a certificate made of verified signatures. Never waits. */
  public void remember(Certificate valid) {
    slot(valid).valid = valid;
  }

  private Slot slot(Certificate certificate) {
    return slots.get(Math.floorMod(certificate.attestation().sequence(), REMEMBERED));
  }
}
