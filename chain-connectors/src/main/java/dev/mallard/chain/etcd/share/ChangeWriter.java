package dev.mallard.chain.etcd.share;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes another chain's changes, each transaction together with the {@link Applied} that it
 * reaches. It starts from one reading of the state, and fails if anything else moves that. One
 * thread.
 */
final class ChangeWriter {
  private static final int RACES_MAX = 1_000;

  private final Sharing sharing;
  private final CopySpace space;
  private final Rules rules;
  private final long rulesAt;
  private final Findings findings;
  private Step step;
  private Applied applied;
  private Applied committed;
  private long committedAt;

  /** Another node has applied something, or the rules have changed. */
  private static final class OvertakenException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** Work that starts again from the present state when it is overtaken. */
  interface Attempt<T> {
    T run(Sharing.State state, ChangeWriter writer) throws IOException;
  }

  private ChangeWriter(Sharing sharing, CopySpace space, Sharing.State state) {
    this.sharing = sharing;
    this.space = space;
    this.rules = state.rules();
    this.rulesAt = state.rulesAt();
    this.findings = new Findings(sharing);
    this.step = new Step(sharing, rules);
    this.applied = state.applied();
    this.committed = applied;
    this.committedAt = state.appliedAt();
  }

  /** Runs it until it is not overtaken. A replay that was cut off is finished first. */
  static <T> T retrying(Sharing sharing, CopySpace space, Attempt<T> attempt) throws IOException {
    for (int races = 0; races < RACES_MAX; races++) {
      Sharing.State state = sharing.state();
      ChangeWriter writer = new ChangeWriter(sharing, space, state);
      try {
        if (!state.applied().staging().isComplete()) {
          return attempt.run(state, writer);
        }
        writer.replay();
      } catch (OvertakenException raced) {
        // It goes on behind what the other one has done.
      }
    }
    throw new IOException("others were faster " + RACES_MAX + " times");
  }

  Applied applied() {
    return applied;
  }

  Findings findings() {
    return findings;
  }

  /** The delivery begins with this entry. */
  void begin(long index) {
    applied = applied.from(index);
    committed = applied;
  }

  /** The next entry is done, without changes. */
  void done(Outcome outcome) {
    applied = applied.done(outcome, 0);
  }

  /**
   * Takes the next entry's changes.
   *
   * @param mayStage whether all nodes here know {@link Staging}
   */
  void write(Batch batch, boolean mayStage) throws IOException {
    boolean isWhole = applied.point().isWhole() && applied.point().term() == rules.term();
    if (applied.staging().isOpen()
        || (mayStage && isWhole && applied.changes() == 0 && !isAtomic(batch))) {
      stage(batch);
    } else {
      apply(batch);
    }
  }

  /** Whether every transaction that applies it ends at a consistent revision. */
  private boolean isAtomic(Batch batch) {
    for (int at = 0, end; at < batch.changes().size(); at = end) {
      end = batch.transactionEnd(at);
      if (end - at > 1 && !step.fits(batch.changes().subList(at, end))) {
        return false;
      }
    }
    return !batch.isSnapshot() && batch.reached().isWhole();
  }

  /** A transaction of the other side stays one, unless it alone is too large for a step. */
  private void apply(Batch batch) throws IOException {
    Predicate<Change> isNeeded = neededOf(batch);
    int end = 0;
    for (int at = applied.changes(); at < batch.changes().size(); at++) {
      boolean isFirst = at >= end;
      end = isFirst ? batch.transactionEnd(at) : end;
      if (isNeeded.test(batch.changes().get(at))) {
        if (!step.hasRoom(batch.changes().subList(at, isFirst ? end : at + 1))) {
          commit();
        }
        step.add(batch.changes().get(at));
      }
      applied = applied.within(at + 1, batch.after(at + 1, applied.point()));
    }
    applied =
        applied
            .within(0, batch.reached().since(applied.point()))
            .done(Outcome.EXECUTED, batch.changes().size());
  }

  private Predicate<Change> neededOf(Batch batch) throws IOException {
    if (!rules.isCopy() || batch.snapshotAt() == 0) {
      return change -> true;
    }
    commit();
    return PageDiff.of(sharing, rules, batch.changes());
  }

  private void stage(Batch batch) throws IOException {
    commit();
    if (batch.snapshotAt() != 0
        && batch.snapshotAt() != applied.staging().snapshotAt()
        && applied.staging().isOpen()) { // a new snapshot repeats all that is staged
      applied = applied.with(Staging.NONE, applied.point());
      commit(0, writes -> writes.delete(Staging.keys(sharing)));
    }
    Batch page = batch.with(batch.changes().stream().filter(neededOf(batch)).toList());
    Key key = Staging.key(sharing, applied.staging().pages());
    applied =
        applied
            .with(applied.staging().plus(page), applied.point())
            .done(Outcome.EXECUTED, batch.changes().size());
    if (page.changes().isEmpty()) {
      commit();
    } else {
      Bytes value = Protos.bytes(page.write());
      commit(value.size(), writes -> writes.put(key, value));
    }
    if (applied.staging().isComplete()) {
      replay();
    }
  }

  private void replay() throws IOException {
    Staging staging = applied.staging();
    RecoveryPoint between = applied.point().broken();
    for (long page = staging.pagesDone(); page < staging.pages(); page++) {
      Key key = Staging.key(sharing, page);
      Bytes stored = sharing.etcd().get(key).orElseThrow(OvertakenException::new).value();
      List<Change> changes =
          Batch.read(Protos.parse(SharingProto.Batch.parser(), stored), rules)
              .orElseThrow(OvertakenException::new)
              .changes();
      for (int at = applied.staging().changesDone(); at < changes.size(); at++) {
        if (!step.hasRoom(changes.subList(at, at + 1))) {
          commit();
        }
        step.add(changes.get(at));
        applied = applied.with(staging.replayed(page, at + 1), between);
      }
      applied = applied.with(staging.replayed(page + 1, 0), between);
      commit(0, writes -> writes.delete(KeyRange.of(key)));
    }
    applied = applied.with(Staging.NONE, staging.target().since(between));
    commit();
  }

  /**
   * Replaces the rules, and drops what is staged. This writer is then of no more use. A copy that
   * keeps its prefixes keeps its recovery point too, until the new snapshot is complete.
   */
  void declare(Rules next, Consumer<Transaction> more) throws IOException {
    RecoveryPoint point = applied.point();
    if (point.term() != rules.term()) {
      point = new RecoveryPoint(0, 0, /* isWhole= */ false, 0); // it speaks of other prefixes
    } else if (next.isCopy() && next.shares().equals(rules.shares()) && point.isWhole()) {
      point = point.in(next.term());
    }
    applied = applied.with(Staging.NONE, point);
    commit(
        0,
        writes ->
            more.accept(
                writes.put(sharing.rulesKey(), next.toBytes()).delete(Staging.keys(sharing))));
  }

  /** Writes what has been taken. */
  void commit() throws IOException {
    if (!applied.equals(committed)) {
      commit(0, writes -> {});
    }
  }

  /**
   * The same with more writes, of so many bytes. Where the stream stands comes first: by that a
   * {@link ChangeFeed} knows the revision as the bridge's.
   */
  void commit(int moreBytes, Consumer<Transaction> more) throws IOException {
    if (rules.isCopy() && step.bytes() + moreBytes > 0) {
      space.reserve(step.bytes() + moreBytes);
    }
    Transaction writes =
        new Transaction()
            .ifUnchanged(sharing.rulesKey(), rulesAt)
            .ifUnchanged(sharing.appliedKey(), committedAt)
            .put(sharing.appliedKey(), applied.toBytes());
    step.writeWith(writes, findings);
    findings.writeWith(writes);
    more.accept(writes);
    committedAt = sharing.etcd().commit(writes).orElseThrow(OvertakenException::new);
    committed = applied;
    step = new Step(sharing, rules);
  }
}
