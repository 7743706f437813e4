package dev.mallard.chain.etcd.share;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyCursor;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes another chain's changes to etcd. Each transaction also stores the resulting {@link
 * ApplyProgress}. A writer starts from one read of the sharing state, and its commits fail if
 * another writer has changed the progress or the rules since. Not thread-safe.
 */
final class ChangeWriter {
  private static final int ATTEMPTS_MAX = 1_000;

  /**
   * The most space that one stored key can waste in etcd's database file, whose pages have 4 KiB
   * and hold at least two keys.
   */
  private static final int UNUSED_BYTES_MAX = 2_048;

  private final Sharing sharing;
  private final CopySpaceReclaimer space;
  private final Rules rules;
  private final long rulesRevision;
  private final Findings findings;
  private PendingWrites pending;
  private ApplyProgress progress;
  private ApplyProgress committed;
  private long committedRevision;

  /**
   * Signals that another node has applied changes, or that the rules have changed, since the state
   * was read.
   */
  private static final class WriteConflictException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** An operation that is retried from the current state after a conflict with another writer. */
  interface Attempt<T> {
    T run(Sharing.State state, ChangeWriter writer) throws IOException;
  }

  private ChangeWriter(Sharing sharing, CopySpaceReclaimer space, Sharing.State state) {
    this.sharing = sharing;
    this.space = space;
    this.rules = state.rules();
    this.rulesRevision = state.rulesRevision();
    this.findings = new Findings(sharing);
    this.pending = new PendingWrites(sharing, rules);
    this.progress = state.applied();
    this.committed = progress;
    this.committedRevision = state.appliedRevision();
  }

  /**
   * Runs the operation, and retries it after each conflict with another writer. If an earlier
   * writer was interrupted while applying a complete set of staged changes ({@link Staging}), the
   * rest of them are applied first.
   */
  static <T> T retrying(Sharing sharing, CopySpaceReclaimer space, Attempt<T> attempt)
      throws IOException {
    for (int attempts = 0; attempts < ATTEMPTS_MAX; attempts++) {
      Sharing.State state = sharing.state();
      ChangeWriter writer = new ChangeWriter(sharing, space, state);
      try {
        if (!state.applied().staging().isComplete()) {
          return attempt.run(state, writer);
        }
        writer.replay();
      } catch (WriteConflictException conflict) {
        // The next attempt resumes from the other writer's progress.
      }
    }
    throw new IOException("gave up after " + ATTEMPTS_MAX + " conflicts with concurrent writers");
  }

  ApplyProgress progress() {
    return progress;
  }

  Findings findings() {
    return findings;
  }

  /**
   * Prepares to apply a delivery whose first entry has the given index, by dropping the recorded
   * outcomes of earlier entries.
   */
  void begin(long index) {
    progress = progress.startingAt(index);
    committed = progress;
  }

  /** Records the outcome of the delivery's next entry, for an entry that changes no shared keys. */
  void completeEntry(Outcome outcome) {
    progress = progress.withEntryCompleted(outcome, 0);
  }

  /**
   * Applies the batch in the delivery's next entry, or sets it aside ({@link Staging}). A batch is
   * set aside if earlier batches already are, or if {@code mayStage} is true and applying it would
   * take a mirror's consistent standby cluster through a state that the primary never had. Some
   * writes may stay buffered until the next commit.
   *
   * @param mayStage whether this cluster is such a standby, and its nodes all support {@link
   *     Staging}
   */
  void write(Batch batch, boolean mayStage) throws IOException {
    boolean isWhole = progress.point().isWhole() && progress.point().term() == rules.term();
    if (progress.staging().isOpen()
        || (mayStage && isWhole && progress.changes() == 0 && !isAtomic(batch))) {
      stage(batch);
    } else {
      apply(batch);
    }
  }

  /**
   * Returns whether the batch can be applied without exposing a state that the source never had. It
   * must not be a snapshot page, and each of its source transactions must be complete and fit into
   * one local transaction.
   */
  private boolean isAtomic(Batch batch) {
    for (int index = 0, end; index < batch.changes().size(); index = end) {
      end = batch.transactionEnd(index);
      if (end - index > 1 && !pending.fits(batch.changes().subList(index, end))) {
        return false;
      }
    }
    return !batch.isSnapshot() && batch.reached().isWhole();
  }

  /**
   * Writes a batch's changes to the shared keys, without {@link Staging}. Each source transaction
   * stays atomic, unless it alone is too large for one local transaction.
   */
  private void apply(Batch batch) throws IOException {
    Predicate<Change> isNeeded = compare(batch).isNeeded();
    int end = 0;
    for (int index = progress.changes(); index < batch.changes().size(); index++) {
      boolean isFirst = index >= end;
      end = isFirst ? batch.transactionEnd(index) : end;
      if (isNeeded.test(batch.changes().get(index))) {
        if (!pending.hasCapacityFor(batch.changes().subList(index, isFirst ? end : index + 1))) {
          commit();
        }
        pending.add(batch.changes().get(index));
      }
      progress =
          progress.withAppliedChanges(index + 1, batch.pointAfter(index + 1, progress.point()));
    }
    progress =
        progress
            .withAppliedChanges(0, batch.reached().inheritingTimeFrom(progress.point()))
            .withEntryCompleted(Outcome.EXECUTED, batch.changes().size());
  }

  private PageDiff compare(Batch batch) throws IOException {
    if (!rules.isCopy() || batch.snapshotAt() == 0) {
      return PageDiff.UNKNOWN;
    }
    commit();
    return PageDiff.of(sharing, rules, batch.changes());
  }

  private void stage(Batch batch) throws IOException {
    commit();
    if (batch.snapshotAt() != 0
        && batch.snapshotAt() != progress.staging().snapshotAt()
        && progress.staging().isOpen()) { // A new snapshot supersedes all staged changes.
      progress = progress.withStaging(Staging.NONE, progress.point());
      commit(FileGrowth.NONE, writes -> writes.delete(Staging.keys(sharing)));
    }
    PageDiff diff = compare(batch);
    Batch needed = batch.withChanges(batch.changes().stream().filter(diff.isNeeded()).toList());
    List<Bytes> pages = Staging.pagesOf(needed);
    FileGrowth growth = FileGrowth.NONE;
    for (Bytes page : pages) {
      growth = growth.plus(page.size());
    }
    Staging staging = withBatch(needed, pages.size(), growth.entryBytes() + diff.replacedBytes());
    if (staging.isComplete() && staging.pages() > 0) {
      // Applying the staged changes cannot be undone once it has begun, so check first that it has
      // the space to finish. Until these last pages are stored, a failover can still use the
      // cluster's old, consistent state.
      space.reserveReplay(staging, growth);
    }
    long firstPage = progress.staging().pages();
    progress =
        progress
            .withStaging(staging, progress.point())
            .withEntryCompleted(Outcome.EXECUTED, batch.changes().size());
    commit(
        growth,
        writes -> {
          for (int index = 0; index < pages.size(); index++) {
            writes.put(Staging.key(sharing, firstPage + index), pages.get(index));
          }
        });
    if (progress.staging().isComplete()) {
      replay();
    }
  }

  /**
   * Returns the {@link Staging} record after one more batch has been set aside. Applying that batch
   * later will free {@code freedBytes}.
   */
  private Staging withBatch(Batch batch, int pages, long freedBytes) {
    FileGrowth write = FileGrowth.NONE;
    long storedBytes = 0;
    for (Change change : batch.changes()) {
      int bytes = pending.bytes(change, rules.keysOf(change));
      // Estimate the largest transaction that will apply these changes. Its size is capped, but it
      // may include any of them, even the largest.
      write =
          new FileGrowth(
              Math.min(write.plus(bytes).entryBytes(), PendingWrites.BYTES_MAX),
              Math.max(write.largestBytes(), bytes));
      if (change.kind() != Change.Kind.DELETE) {
        storedBytes += bytes + FileGrowth.KEY_OVERHEAD_BYTES + Math.min(bytes, UNUSED_BYTES_MAX);
      }
    }
    return progress.staging().plus(batch, pages, Math.max(0, storedBytes - freedBytes), write);
  }

  private void replay() throws IOException {
    Staging staging = progress.staging();
    RecoveryPoint intermediatePoint = progress.point().asInconsistent();
    KeyRange rest =
        new KeyRange(Staging.key(sharing, staging.pagesDone()), Staging.keys(sharing).to());
    KeyCursor pages = new KeyCursor(sharing.etcd(), List.of(rest), EtcdClient.NOW);
    for (long page = staging.pagesDone(); page < staging.pages(); page++) {
      Bytes stored = takePage(pages, page);
      List<Change> changes =
          Batch.read(Protos.parse(SharingProto.Batch.parser(), stored), rules)
              .orElseThrow(WriteConflictException::new)
              .changes();
      for (int index = progress.staging().changesDone(); index < changes.size(); index++) {
        Change change = changes.get(index);
        FileGrowth growth = pending.growth().plus(pending.bytes(change, rules.keysOf(change)));
        if (!pending.hasCapacityFor(List.of(change)) || growth.bytes() > staging.writeGrowthMax()) {
          commitReplayed();
        }
        pending.add(change);
        progress = progress.withStaging(staging.replayed(page, index + 1), intermediatePoint);
      }
      progress = progress.withStaging(staging.replayed(page + 1, 0), intermediatePoint);
    }
    commitReplayed();
    progress =
        progress.withStaging(Staging.NONE, staging.target().inheritingTimeFrom(intermediatePoint));
    commit();
  }

  /**
   * Returns the next stored part of the staged changes. If it is missing, another writer has
   * already applied it, which is a write conflict.
   */
  private Bytes takePage(KeyCursor pages, long page) throws IOException {
    if (pages.hasNext()) {
      KeyValue stored = pages.take();
      if (stored.key().equals(Staging.key(sharing, page))) {
        return stored.value();
      }
    }
    throw new WriteConflictException();
  }

  /**
   * Commits the staged changes that have been buffered for applying. The same transaction deletes
   * the stored pages whose changes are then all applied.
   */
  private void commitReplayed() throws IOException {
    KeyRange done =
        new KeyRange(
            Staging.key(sharing, committed.staging().pagesDone()),
            Staging.key(sharing, progress.staging().pagesDone()));
    if (done.from().equals(done.to())) {
      commit();
    } else {
      commit(FileGrowth.NONE, writes -> writes.delete(done));
    }
  }

  /**
   * Stores new sharing rules, and discards any changes that were set aside for later ({@link
   * Staging}). This writer must not be used afterwards. New rules trigger a snapshot; a mirror's
   * consistent standby cluster whose prefixes are unchanged keeps its {@link RecoveryPoint} until
   * that snapshot is complete, so that it can still take over as the primary.
   */
  void declare(Rules next, Consumer<Transaction> extraWrites) throws IOException {
    RecoveryPoint point = progress.point();
    if (point.term() != rules.term()) {
      // The recorded progress in the sender's history belongs to earlier rules, which may have
      // shared other prefixes, so it is reset.
      point = new RecoveryPoint(0, 0, /* isWhole= */ false, 0);
    } else if (next.isCopy() && next.shares().equals(rules.shares()) && point.isWhole()) {
      point = point.withTerm(next.term());
    }
    progress = progress.withStaging(Staging.NONE, point);
    commit(
        FileGrowth.NONE,
        writes ->
            extraWrites.accept(
                writes.put(sharing.rulesKey(), next.toBytes()).delete(Staging.keys(sharing))));
  }

  /** Commits the buffered changes and progress, if there are any. */
  void commit() throws IOException {
    if (!progress.equals(committed)) {
      commit(FileGrowth.NONE, writes -> {});
    }
  }

  /**
   * Commits the buffered changes together with extra writes that cause {@code extraGrowth}. The
   * {@link ApplyProgress} is the transaction's first write, so that a {@link ChangeFeed} can tell
   * that the bridge wrote the revision, and does not send its changes back.
   */
  void commit(FileGrowth extraGrowth, Consumer<Transaction> extraWrites) throws IOException {
    FileGrowth growth = pending.growth().plus(extraGrowth);
    if (committed.staging().isComplete()) {
      space.makeRoomToReplay(growth);
    } else if (rules.isCopy() && growth.bytes() > 0) {
      space.reserve(growth);
    }
    Transaction writes =
        new Transaction()
            .ifUnchanged(sharing.rulesKey(), rulesRevision)
            .ifUnchanged(sharing.appliedKey(), committedRevision)
            .put(sharing.appliedKey(), progress.toBytes());
    pending.addTo(writes, findings);
    findings.addTo(writes);
    extraWrites.accept(writes);
    committedRevision = sharing.etcd().commit(writes).orElseThrow(WriteConflictException::new);
    committed = progress;
    pending = new PendingWrites(sharing, rules);
  }

  /**
   * Compares one batch of a snapshot with the current keys of a mirror's standby cluster, the copy.
   * Most of its changes delete key ranges that are already empty on the copy, or set values that
   * the copy already has. Skipping them saves time and quota.
   *
   * @param isNeeded selects the changes that may alter the copy
   * @param replacedBytes the size of the keys and values that those changes overwrite
   */
  record PageDiff(Predicate<Change> isNeeded, long replacedBytes) {
    /** The result for changes that were not compared, which treats every change as needed. */
    static final PageDiff UNKNOWN = new PageDiff(change -> true, 0);

    /**
     * Compares one batch of a snapshot with the local keys. Writes of leased keys, and changes that
     * were too long to replicate, always count as needed. The batch must be in ascending key order,
     * and all its keys must be under one shared prefix.
     */
    static PageDiff of(Sharing sharing, Rules rules, List<Change> page) throws IOException {
      NavigableMap<Key, Change> byKey = new TreeMap<>();
      page.forEach(change -> byKey.put(rules.keysOf(change).from(), change));
      if (byKey.isEmpty() || byKey.size() < page.size()) {
        return UNKNOWN;
      }
      KeyRange covered =
          new KeyRange(byKey.firstKey(), rules.keysOf(byKey.lastEntry().getValue()).to());
      Set<Change> found = Collections.newSetFromMap(new IdentityHashMap<>());
      Set<Change> same = Collections.newSetFromMap(new IdentityHashMap<>());
      long replacedBytes = 0;
      KeyCursor keys = new KeyCursor(sharing.etcd(), sharing.shareable(covered), EtcdClient.NOW);
      while (keys.hasNext()) {
        KeyValue pair = keys.take();
        Change change = Objects.requireNonNull(byKey.floorEntry(pair.key())).getValue();
        if (pair.key().isBefore(rules.keysOf(change).to())) {
          found.add(change);
          if (change.lease() == 0
              && pair.lease() == 0
              && Protos.of(pair.value()).equals(change.value())) {
            same.add(change);
          } else if (change.kind() == Change.Kind.PUT) {
            replacedBytes += pair.key().size() + pair.value().size();
          }
        }
      }
      Key leases = Leases.prefix(sharing);
      KeyCursor notes =
          new KeyCursor(
              sharing.etcd(),
              same.isEmpty() ? List.of() : List.of(covered.within(leases)),
              EtcdClient.NOW);
      while (notes.hasNext()) {
        // The copy has recorded a lease for this key, but the snapshot's key has none. The key must
        // be rewritten despite its equal value, because only a write invalidates that record.
        same.remove(byKey.get(notes.take().key().after(leases)));
      }
      return new PageDiff(
          change ->
              switch (change.kind()) {
                case PUT -> !same.contains(change);
                case DELETE -> found.contains(change);
                case REFUSED -> true;
              },
          replacedBytes);
    }
  }
}
