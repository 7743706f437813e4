package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.Optional;

/** An input to the certifier of a stream. The caller has already verified all signatures in it. */
public sealed interface CertifyInput {
  /**
   * This replica has built the next bundle, and its double-signing protection record is durable, so
   * the bundle may be signed ([CERT-1]).
   *
   * @param certificate the bundle's certificate, if one was restored from disk after a restart
   */
  record BundleDurable(BundleHeader header, EncodedEntries body, Optional<Certificate> certificate)
      implements CertifyInput {}

  /** This replica's signature, as requested by {@link CertifyEffect.Sign}. */
  record Signed(SignedAttestation signed) implements CertifyInput {}

  /** A local peer sent an attestation with its own signature. */
  record AttestationArrived(ReplicaId replica, SignedAttestation signed) implements CertifyInput {}

  /** A local peer sent a complete, valid certificate. */
  record CertificateArrived(ReplicaId replica, Certificate certificate) implements CertifyInput {}

  /**
   * A local peer relayed attestations by {@code signer} as possible evidence of equivocation:
   * either a contradictory pair, or one that does not match the bundle that the peer built
   * ([CERT-5]).
   */
  record ConflictArrived(ReplicaId signer, List<SignedAttestation> statements)
      implements CertifyInput {}

  /** A local peer has connected or reconnected, and may have missed earlier attestations. */
  record PeerConnected(ReplicaId replica) implements CertifyInput {}

  /** All bundles up to {@code sequence} are quacked, and no longer need certificates ([GC-1]). */
  record Quacked(long sequence) implements CertifyInput {}

  /**
   * The congestion window has admitted the bundles up to {@code sequence}, and later ones must not
   * be signed yet ([FLOW-1]). Until the first such input, there is no limit.
   */
  record Admitted(long sequence) implements CertifyInput {}

  /** A periodic timer tick, which drives timeouts and resends. */
  record Tick() implements CertifyInput {}
}
