package dev.mallard.chain.etcd.share;

import dev.mallard.chain.generated.sharing.SharingProto;

/**
 * How much of the other cluster's changes a cluster has.
 *
 * @param term of its own {@link Rules}, for which they were sent
 * @param revision of the other cluster, up to which all has arrived
 * @param isWhole false in the middle of a snapshot, or of a transaction that crosses in parts: the
 *     keys are then as the other cluster never had them
 * @param asOfMillis it has all that was written there before then, by the clock of a node there; 0
 *     if that is not known
 */
public record RecoveryPoint(long term, long revision, boolean isWhole, long asOfMillis) {
  /** What was known before stays known. */
  RecoveryPoint since(RecoveryPoint before) {
    return asOfMillis == 0 && before.term == term
        ? new RecoveryPoint(term, revision, isWhole, before.asOfMillis)
        : this;
  }

  /** The same keys, as the starting point of a later declaration. */
  RecoveryPoint in(long nextTerm) {
    return new RecoveryPoint(nextTerm, revision, isWhole, asOfMillis);
  }

  /** With a part of later changes on top. */
  RecoveryPoint broken() {
    return new RecoveryPoint(term, revision, /* isWhole= */ false, asOfMillis);
  }

  SharingProto.RecoveryPoint.Builder write() {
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
