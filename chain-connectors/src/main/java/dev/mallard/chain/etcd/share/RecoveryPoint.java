package dev.mallard.chain.etcd.share;

import dev.mallard.chain.proto.ProtoMessage;
import dev.mallard.chain.proto.ProtoWriter;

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

  ProtoWriter write() {
    return new ProtoWriter()
        .number(1, term)
        .number(2, revision)
        .flag(3, isWhole)
        .number(4, asOfMillis);
  }

  static RecoveryPoint read(ProtoMessage in) {
    return new RecoveryPoint(in.number(1), in.number(2), in.flag(3), in.number(4));
  }
}
