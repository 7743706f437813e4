package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignerCheck;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;

/**
 * Two contradictory attestations signed by the same replica. The constructor checks nothing, but
 * any third party with the validator set can verify the evidence with {@link #isProof} ([CERT-3],
 * [G-6]).
 */
public record EquivocationEvidence(
    ReplicaId replica, SignedAttestation one, SignedAttestation other) {
  /**
   * Returns whether this evidence proves equivocation: the replica is in the validator set, signed
   * both attestations, and they contradict each other.
   */
  public boolean isProof(StakeTable table, AttestationDigest digests, SignatureScheme scheme) {
    SignerCheck check = new SignerCheck(scheme);
    return table.indexOf(replica).isPresent()
        && contradict(one.attestation(), other.attestation())
        && check.isSignedBy(replica.key(), digests.of(one.attestation()), one.signature())
        && check.isSignedBy(replica.key(), digests.of(other.attestation()), other.signature());
  }

  /**
   * Returns whether no correct replica would sign both attestations: they differ, but have the same
   * stream and epoch, and the same entry count or sequence number.
   */
  public static boolean contradict(Attestation a, Attestation b) {
    return a.stream().equals(b.stream())
        && a.epoch().equals(b.epoch())
        && (a.count() == b.count() || a.sequence() == b.sequence())
        && !a.equals(b);
  }

  /**
   * Returns whether the attestations give different accumulators for the same entry count. One of
   * them then attests entries that the chain never sent, which is slashable.
   */
  boolean isSlashable() {
    return one.attestation().count() == other.attestation().count()
        && !one.attestation().acc().equals(other.attestation().acc());
  }
}
