package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.ReplicaId;
import java.util.List;

/** An action that the certifier asks its caller to perform. Effects must be performed in order. */
public sealed interface CertifyEffect {
  /**
   * Sign the attestation with the bridge key, and respond with {@link CertifyInput.Signed}. The
   * double-signing protection record is already durable.
   */
  record Sign(Attestation attestation) implements CertifyEffect {}

  /** Send this replica's attestation to a local peer. */
  record SendAttestation(ReplicaId replica, SignedAttestation signed) implements CertifyEffect {}

  /**
   * Send a certificate to a local peer, either as a collector or because the peer is still sending
   * attestations for the bundle.
   */
  record SendCertificate(ReplicaId replica, Certificate certificate) implements CertifyEffect {}

  /**
   * Relay attestations by {@code signer} to a local peer: either two that contradict each other, or
   * one that does not match the bundle that this replica built ([CERT-5]).
   */
  record SendConflict(ReplicaId replica, ReplicaId signer, List<SignedAttestation> statements)
      implements CertifyEffect {}

  /**
   * The next bundle in sequence order is certified ([CERT-2]).
   *
   * @param isNew whether the certificate must be persisted; false if it was restored from disk
   */
  record BundleCertified(CertifiedBundle bundle, boolean isNew) implements CertifyEffect {}

  /** A local peer has equivocated ([CERT-3]). */
  record EquivocationFound(EquivocationEvidence evidence) implements CertifyEffect {}

  /**
   * A local peer attested a different bundle than this replica built. The stream cannot progress if
   * enough peers do so.
   */
  record Disagreement(ReplicaId replica, Attestation own, Attestation theirs)
      implements CertifyEffect {}
}
