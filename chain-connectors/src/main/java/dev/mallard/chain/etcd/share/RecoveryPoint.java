package dev.mallard.chain.etcd.share;

import dev.mallard.chain.generated.sharing.SharingProto;

/**
 * The point up to which a cluster has applied the other cluster's changes.
 *
 * @param term the term of the receiver's {@link Rules} for which the changes were sent
 * @param revision the other cluster's revision up to which all changes have arrived
 * @param isWhole whether the keys are at a consistent revision. It is false in the middle of a
 *     snapshot or of a transaction that is sent in parts, when the keys are in a state that the
 *     other cluster never had
 * @param asOfMillis the time before which all the other cluster's writes have arrived, by the clock
 *     of one of its nodes; 0 if unknown
 */
public record RecoveryPoint(long term, long revision, boolean isWhole, long asOfMillis) {
  /**
   * Returns this point, with the time of the earlier point if this one has no time and both belong
   * to the same {@link Rules#term}.
   */
  RecoveryPoint inheritingTimeFrom(RecoveryPoint before) {
    return asOfMillis == 0 && before.term == term
        ? new RecoveryPoint(term, revision, isWhole, before.asOfMillis)
        : this;
  }

  /**
   * Returns this point under a new {@link Rules#term}, so that it stays valid after the rules are
   * declared again.
   */
  RecoveryPoint withTerm(long nextTerm) {
    return new RecoveryPoint(nextTerm, revision, isWhole, asOfMillis);
  }

  /** Returns this point marked as inconsistent, for when later changes are partly applied. */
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
