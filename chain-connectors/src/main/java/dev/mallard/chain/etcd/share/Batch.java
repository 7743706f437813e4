package dev.mallard.chain.etcd.share;

import dev.mallard.chain.generated.sharing.SharingProto;
import dev.mallard.chain.ledger.LedgerMessage;
import java.util.List;
import java.util.Optional;

/**
 * Changes that cross in one message, in their order.
 *
 * @param isSnapshot they are a part of all keys, in the order of these
 * @param snapshotAt the revision of that snapshot; 0 for none, and from senders of format 1
 * @param reached where the receiver stands behind them
 */
record Batch(List<Change> changes, boolean isSnapshot, long snapshotAt, RecoveryPoint reached) {
  /** A transaction with more changes, or more bytes, crosses in parts. */
  static final int CHANGES_MAX = 10_000;

  static final int BYTES_MAX = LedgerMessage.PAYLOAD_BYTES_MAX - 100;

  /** With so many no further transaction is added. */
  static final int BYTES_FULL = 1 << 20;

  /** Of changes as clients made them. */
  Batch(List<Change> changes, RecoveryPoint reached) {
    this(changes, /* isSnapshot= */ false, 0, reached);
  }

  Batch with(List<Change> others) {
    return new Batch(others, isSnapshot, snapshotAt, reached);
  }

  /** Where a receiver stands who was at {@code before}, and has applied the first changes. */
  RecoveryPoint after(int applied, RecoveryPoint before) {
    if (applied == changes.size()) {
      return reached.since(before);
    }
    long revision = changes.get(applied - 1).revision();
    boolean isWhole = !isSnapshot && changes.get(applied).revision() != revision;
    return new RecoveryPoint(
        reached.term(), isWhole ? revision : before.revision(), isWhole, before.asOfMillis());
  }

  /** Where the transaction ends that a change belongs to. */
  int transactionEnd(int from) {
    int end = from + 1;
    while (end < changes.size() && changes.get(end).revision() == changes.get(from).revision()) {
      end++;
    }
    return end;
  }

  SharingProto.Batch.Builder write() {
    SharingProto.Batch.Builder out =
        SharingProto.Batch.newBuilder()
            .setReached(reached.write())
            .setIsSnapshot(isSnapshot)
            .setSnapshotAt(snapshotAt);
    changes.forEach(change -> out.addChanges(change.write()));
    return out;
  }

  /**
   * Empty if it was sent for other rules than these.
   *
   * @throws IllegalArgumentException as {@link Change#read}
   */
  static Optional<Batch> read(SharingProto.Batch in, Rules rules) {
    if (in.getChangesCount() > CHANGES_MAX) {
      throw new IllegalArgumentException("too many changes");
    }
    return Optional.of(RecoveryPoint.read(in.getReached()))
        .filter(reached -> reached.term() == rules.term())
        .map(reached ->
            new Batch(
                in.getChangesList().stream().map(change -> Change.read(change, rules)).toList(),
                in.getIsSnapshot(),
                in.getSnapshotAt(),
                reached));
  }
}
