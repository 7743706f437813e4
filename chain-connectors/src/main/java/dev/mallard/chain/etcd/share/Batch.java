package dev.mallard.chain.etcd.share;

import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.proto.ProtoMessage;
import dev.mallard.chain.proto.ProtoWriter;
import java.util.List;
import java.util.Optional;

/**
 * Changes that cross in one message, in their order.
 *
 * @param isSnapshot they are a part of all keys, in the order of these
 * @param reached where the receiver stands behind them
 */
record Batch(List<Change> changes, boolean isSnapshot, RecoveryPoint reached) {
  /** A transaction with more changes, or more bytes, crosses in parts. */
  static final int CHANGES_MAX = 10_000;

  static final int BYTES_MAX = LedgerMessage.PAYLOAD_BYTES_MAX - 100;

  /** With so many no further transaction is added. */
  static final int BYTES_FULL = 384 << 10;

  /** A message between two clusters has one of these fields. */
  static final int FIELD = 1;

  static final int RULES_FIELD = 2;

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

  ProtoWriter write() {
    ProtoWriter out = new ProtoWriter().message(1, reached.write()).flag(2, isSnapshot);
    changes.forEach(change -> out.message(3, change.write()));
    return out;
  }

  /**
   * Empty if it was sent for other rules than these.
   *
   * @throws IllegalArgumentException as {@link Change#read}
   */
  static Optional<Batch> read(ProtoMessage in, Rules rules) {
    return Optional.of(RecoveryPoint.read(in.message(1)))
        .filter(reached -> reached.term() == rules.term())
        .map(reached ->
            new Batch(
                in.messages(3, CHANGES_MAX).stream()
                    .map(change -> Change.read(change, rules))
                    .toList(),
                in.flag(2),
                reached));
  }
}
