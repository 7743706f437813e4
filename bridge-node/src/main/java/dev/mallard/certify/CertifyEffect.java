package dev.mallard.certify;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.stake.ReplicaId;
import java.util.List;

/** What certification wants done, in order. */
public sealed interface CertifyEffect {
  /**
   * Sign this with the bridge key and answer {@link CertifyInput.Signed}; it is durable that this
   * may be signed.
   */
  record Sign(Attestation attestation) implements CertifyEffect {}

  /** Send the own attestation to a local peer. */
  record SendAttestation(ReplicaId replica, SignedAttestation signed) implements CertifyEffect {}

  /** Send a certificate to a local peer: as a collector, or because the peer still attests. */
  record SendCertificate(ReplicaId replica, Certificate certificate) implements CertifyEffect {}

  /** Relay a validator's conflicting statements to a local peer ([CERT-5]). */
  record SendConflict(ReplicaId replica, ReplicaId signer, List<SignedAttestation> statements)
      implements CertifyEffect {}

  /**
   * The next bundle in sequence order is certified ([CERT-2]).
   *
   * @param isNew whether the certificate has to be written down; false for one that the disk
   *     remembered
   */
  record BundleCertified(CertifiedBundle bundle, boolean isNew) implements CertifyEffect {}

  /** A local peer contradicts itself ([CERT-3]). */
  record EquivocationFound(EquivocationEvidence evidence) implements CertifyEffect {}

  /**
   * A local peer attests something else than this replica built; the stream cannot go on if enough
   * do.
   */
  record Disagreement(ReplicaId replica, Attestation own, Attestation theirs)
      implements CertifyEffect {}
}
