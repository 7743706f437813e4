package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import dev.mallard.stake.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Gathers a new certificate for a bundle from a later validator set, when the set of the bundle's
 * own epoch is no longer trusted or cannot certify it ([EPOCH-8]). The result depends only on the
 * new attestations, not on any copy of the bundle that a peer sent earlier. Not thread-safe.
 */
public final class RenewedCertificate {
  private final StreamId stream;
  private final EpochSigners signers;
  private final long sequence;
  private final Map<ReplicaId, SignedAttestation> attestations = new HashMap<>();
  private Optional<Certificate> certificate = Optional.empty();

  /**
   * Starts gathering attestations for one bundle.
   *
   * @param trusted the source validator set that re-signs the bundle; at the destination, the set
   *     that the Inbox trusts
   * @param sequence the bundle's sequence number
   */
  public RenewedCertificate(StreamId stream, StakeTable trusted, long sequence) {
    this.stream = stream;
    this.signers = new EpochSigners(trusted);
    this.sequence = sequence;
  }

  /** Returns the epoch of the validator set that re-signs the bundle. */
  public Epoch epoch() {
    return signers.epoch();
  }

  /**
   * Returns whether the attestation is for this bundle and epoch, and comes from a validator whose
   * attestation has not been added yet.
   */
  public boolean isWanted(ReplicaId replica, Attestation attestation) {
    return attestation.stream().equals(stream)
        && attestation.epoch().equals(epoch())
        && attestation.sequence() == sequence
        && signers.indexOf(replica).isPresent()
        && !attestations.containsKey(replica);
  }

  /**
   * Adds an attestation that is {@link #isWanted wanted}, and assembles the certificate once enough
   * stake agrees. The caller must have verified the signature.
   */
  public void onSigned(ReplicaId replica, SignedAttestation signed) {
    attestations.put(replica, signed);
    StakeTally agreeing = signers.newTally();
    attestations.forEach((other, theirs) -> {
      if (theirs.attestation().equals(signed.attestation())) {
        signers.indexOf(other).ifPresent(agreeing::add);
      }
    });
    if (certificate.isEmpty() && signers.isEnough(agreeing)) {
      certificate =
          Optional.of(
              signers.certificate(
                  signed.attestation(),
                  agreeing,
                  signer -> Objects.requireNonNull(attestations.get(signer)).signature()));
    }
  }

  /** Returns the validators whose attestations have not been added yet. */
  public List<ReplicaId> missing() {
    return signers.replicas().stream()
        .filter(replica -> !attestations.containsKey(replica))
        .toList();
  }

  /** Returns the new certificate, or empty until enough stake has signed the same attestation. */
  public Optional<Certificate> certificate() {
    return certificate;
  }
}
