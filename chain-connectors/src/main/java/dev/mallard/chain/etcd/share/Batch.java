package dev.mallard.chain.etcd.share;

import dev.mallard.chain.generated.sharing.SharingProto;
import dev.mallard.chain.ledger.LedgerMessage;
import java.util.List;
import java.util.Optional;

/**
 * An ordered list of changes that is sent in one message.
 *
 * @param isSnapshot whether the changes are a page of a snapshot, in key order
 * @param snapshotAt the snapshot's revision; 0 if the batch is not part of a snapshot, or comes
 *     from an older node that does not send this field
 * @param reached how far the receiver is in the sender's history once it has applied all the
 *     changes
 */
record Batch(List<Change> changes, boolean isSnapshot, long snapshotAt, RecoveryPoint reached) {
  /**
   * The maximum number of changes in a batch. An etcd transaction with more changes, or larger than
   * {@code BYTES_MAX}, is split across several batches.
   */
  static final int CHANGES_MAX = 10_000;

  static final int BYTES_MAX = LedgerMessage.PAYLOAD_BYTES_MAX - 100;

  /** Creates a batch of incremental changes, in the order in which clients made them. */
  Batch(List<Change> changes, RecoveryPoint reached) {
    this(changes, /* isSnapshot= */ false, 0, reached);
  }

  Batch withChanges(List<Change> others) {
    return new Batch(others, isSnapshot, snapshotAt, reached);
  }

  /**
   * Returns how far a receiver is in the sender's history, if it started at {@code before} and has
   * applied the first {@code applied} changes.
   */
  RecoveryPoint pointAfter(int applied, RecoveryPoint before) {
    if (applied == changes.size()) {
      return reached.inheritingTimeFrom(before);
    }
    long revision = changes.get(applied - 1).revision();
    boolean isWhole = !isSnapshot && changes.get(applied).revision() != revision;
    return new RecoveryPoint(
        reached.term(), isWhole ? revision : before.revision(), isWhole, before.asOfMillis());
  }

  /**
   * Returns the exclusive end index of the source transaction that contains the change at {@code
   * from}.
   */
  int transactionEnd(int from) {
    int end = from + 1;
    while (end < changes.size() && changes.get(end).revision() == changes.get(from).revision()) {
      end++;
    }
    return end;
  }

  SharingProto.Batch.Builder toProto() {
    SharingProto.Batch.Builder out =
        SharingProto.Batch.newBuilder()
            .setReached(reached.toProto())
            .setIsSnapshot(isSnapshot)
            .setSnapshotAt(snapshotAt);
    changes.forEach(change -> out.addChanges(change.toProto()));
    return out;
  }

  /**
   * Decodes a batch. Returns empty if it was sent for a different declaration of the sharing rules,
   * that is, if its {@link Rules#term} differs from that of {@code rules}.
   *
   * @throws IllegalArgumentException if the batch has too many changes, or {@link Change#read}
   *     rejects one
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
