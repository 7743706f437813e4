package dev.mallard.chain.etcd.share;

import dev.mallard.chain.generated.sharing.SharingProto;

/**
 * The point up to which a cluster has applied the other cluster's changes.
 *
 * @param term the id ({@link Rules#term}) of the receiver's sharing rules for which the changes
 *     were sent
 * @param revision the other cluster's revision up to which all changes have arrived
 * @param isWhole whether the keys are in a state that the other cluster once had; false in the
 *     middle of a snapshot, or of a transaction that is sent in parts
 * @param asOfMillis the time before which all the other cluster's writes have arrived, by the clock
 *     of one of its nodes; 0 if unknown
 */
public record RecoveryPoint(long term, long revision, boolean isWhole, long asOfMillis) {
  /**
   * Returns a copy with the {@code asOfMillis} of {@code before}, if this point's own time is
   * unknown and both points belong to the same declaration of the rules ({@link Rules#term}).
   * Otherwise returns this point.
   */
  RecoveryPoint inheritingTimeFrom(RecoveryPoint before) {
    return asOfMillis == 0 && before.term == term
        ? new RecoveryPoint(term, revision, isWhole, before.asOfMillis)
        : this;
  }

  /**
   * Returns this point with the id of newly declared sharing rules ({@link Rules#term}), so that it
   * stays valid under those rules.
   */
  RecoveryPoint withTerm(long nextTerm) {
    return new RecoveryPoint(nextTerm, revision, isWhole, asOfMillis);
  }

  /**
   * Returns a copy with {@code isWhole} set to false, for use while the changes after this point
   * are only partly applied.
   */
  RecoveryPoint asInconsistent() {
    return new RecoveryPoint(term, revision, /* isWhole= */ false, asOfMillis);
  }

  SharingProto.RecoveryPoint.Builder toProto() {
    return SharingProto.RecoveryPoint.newBuilder()
        .setTerm(term)
        .setRevision(revision)
        .setIsWhole(isWhole)
        .setAsOfMillis(asOfMillis);
  }

  static RecoveryPoint read(SharingProto.RecoveryPoint in) {
    return new RecoveryPoint(in.getTerm(), in.getRevision(), in.getIsWhole(), in.getAsOfMillis());
  }
}
