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
 * Writes another chain's changes to etcd. Each transaction also stores the resulting {@link
 * Applied}. A writer starts from one read of the sharing state, and its commits fail if another
 * writer has changed the progress or the rules since. Not thread-safe.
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

  /**
   * Signals that another node has applied changes, or that the rules have changed, since the state
   * was read.
   */
  private static final class OvertakenException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** An operation that is retried from the current state after a conflict with another writer. */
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

  /**
   * Runs the operation, and retries it after each conflict with another writer. An interrupted
   * replay of staged changes is completed first.
   */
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
        // The next attempt resumes from the other writer's progress.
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

  /** Starts a delivery at the entry with the given index. */
  void begin(long index) {
    applied = applied.from(index);
    committed = applied;
  }

  /** Marks the next entry as completed, without any changes. */
  void done(Outcome outcome) {
    applied = applied.done(outcome, 0);
  }

  /**
   * Applies or stages the next entry's changes. Some writes may stay buffered until the next
   * commit.
   *
   * @param mayStage whether this cluster is a copy whose nodes all support {@link Staging}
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

  /**
   * Returns whether the batch can be applied so that every local transaction ends at a consistent
   * revision of the source.
   */
  private boolean isAtomic(Batch batch) {
    for (int at = 0, end; at < batch.changes().size(); at = end) {
      end = batch.transactionEnd(at);
      if (end - at > 1 && !step.fits(batch.changes().subList(at, end))) {
        return false;
      }
    }
    return !batch.isSnapshot() && batch.reached().isWhole();
  }

  /**
   * Applies a batch directly. Each source transaction stays atomic, unless it alone is too large
   * for one local transaction.
   */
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
        && applied.staging().isOpen()) { // A new snapshot supersedes all staged changes.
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
   * Replaces the rules and discards the staged changes. This writer must not be used afterwards. A
   * copy whose prefixes are unchanged keeps its recovery point until the new snapshot is complete.
   */
  void declare(Rules next, Consumer<Transaction> more) throws IOException {
    RecoveryPoint point = applied.point();
    if (point.term() != rules.term()) {
      // The old point refers to other prefixes.
      point = new RecoveryPoint(0, 0, /* isWhole= */ false, 0);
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

  /** Commits the buffered changes and progress, if there are any. */
  void commit() throws IOException {
    if (!applied.equals(committed)) {
      commit(0, writes -> {});
    }
  }

  /**
   * Commits the buffered changes together with extra writes of {@code moreBytes} bytes. The
   * progress key is written first, which is how a {@link ChangeFeed} recognizes the revision as the
   * bridge's own.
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
