package dev.mallard.node.store.index;

import dev.mallard.node.store.index.coverage.CoverageTable;
import dev.mallard.node.store.index.rows.DelayTable;
import dev.mallard.node.store.index.rows.IndexBatch;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The write side of the message index. A bundle's messages are written as one record ({@link
 * RunTable}), and a stage as one record for a range of messages ({@link StageTable}). Prunes the
 * oldest messages with their stages ([G-4]). Not thread-safe.
 */
final class MessageTable implements AutoCloseable {
  /** The most messages that are pruned between two batches, as after the history was shortened. */
  private static final int PRUNING_STEP = 1 << 16;

  /**
   * The index may exceed its limit of {@code messagesMax} messages by {@code messagesMax /
   * SLACK_DIVISOR} before it is pruned. Pruning has a high fixed cost, so it is cheaper to delete
   * many messages at once.
   */
  private static final int SLACK_DIVISOR = 1_024;

  /**
   * The smaller divisor that replaces {@link #SLACK_DIVISOR} under heavy load, while {@link
   * WritePacer} allows work to be deferred. The index is then pruned less often, in larger steps.
   */
  private static final int DEFERRED_SLACK_DIVISOR = 8;

  private final StoreDatabase database;
  private final StoreMetrics metrics;
  private final long messagesMax;
  private final IndexBatch batch;
  private final CoverageTable coverage;
  private final RunWriter runs;
  private final StageWriter stages;
  private List<MessageIndex.Change> changes = new ArrayList<>();

  MessageTable(StoreDatabase database, StoreMetrics metrics, int messagesMax) {
    this.database = database;
    this.metrics = metrics;
    this.messagesMax = messagesMax == StoreLimits.ALL_MESSAGES ? Long.MAX_VALUE : messagesMax;
    this.batch = new IndexBatch(database, metrics);
    this.coverage = new CoverageTable(database, batch, this.messagesMax);
    this.runs = new RunWriter(database, batch, coverage);
    this.stages =
        new StageWriter(
            database,
            batch,
            new DelayTable(database, batch, runs::arrivalNext),
            change -> changes.add(change));
  }

  /** Prepares for updates, and converts any messages that an earlier release has indexed. */
  void recover() throws StoreException {
    coverage.recover();
    runs.recover();
    new RowMigration(database, batch, runs).run(metrics);
    for (StreamId stream : coverage.streams()) {
      stages.recoverDelays(stream);
    }
    flush(/* mayDefer= */ false);
  }

  CoverageTable coverage() {
    return coverage;
  }

  void apply(MessageUpdate update) throws StoreException {
    add(update);
    batch.writeIfLarge();
  }

  private void add(MessageUpdate update) throws StoreException {
    switch (update) {
      case MessageUpdate.Group group -> addGroup(group);
      case MessageUpdate.Entries entries -> addMessages(entries.messages());
      case MessageUpdate.OlderEntries older -> addOlder(older);
      case MessageUpdate.Transfers transfers -> {
        runs.addTransfers(transfers.messages());
        onAdded(transfers.messages());
      }
      case MessageUpdate.BlocksUnread unread -> coverage.forgetBlocks(unread.stream());
      case MessageUpdate.Stage stage ->
          stages.putIfAbsent(stage.stream(), stage.stage().code(), StageRange.of(stage));
      case MessageUpdate.Outcomes outcomes ->
          stages.putOutcomes(outcomes.stream(), outcomes.kind(), outcomes.range());
      case MessageUpdate.Rewound rewound -> rewind(rewound);
      case MessageUpdate.Fact fact -> stages.applyFact(fact);
      case MessageUpdate.Note note -> stages.putNote(note.stream(), note.kind(), note.single());
      case MessageUpdate.Delay delay -> stages.putDelay(delay);
      case MessageUpdate.DelayEnd end ->
          stages.endDelay(end, coverage.current(end.stream()).blocks().highest());
      case MessageUpdate.BlocksRead read -> {
        coverage.addBlocks(read.stream(), read.first(), read.last());
        stages.onBlocksRead(read);
      }
      case MessageUpdate.Progress progress ->
          coverage.putProgress(progress.stream(), progress.name(), progress.record());
    }
  }

  private void addGroup(MessageUpdate.Group group) throws StoreException {
    for (MessageUpdate update :
        group.updates().stream().sorted(Comparator.comparingInt(MessageTable::phase)).toList()) {
      add(update);
    }
  }

  /**
   * Returns an update's rank in the order in which a group is applied. Changes to entries may write
   * out the pending batch, so they precede the events, which must all be in one batch. Progress
   * records come last, so that if an event is refused, its blocks still count as unread.
   */
  private static int phase(MessageUpdate update) {
    return switch (update) {
      case MessageUpdate.Entries _, MessageUpdate.OlderEntries _, MessageUpdate.Rewound _ -> 0;
      case MessageUpdate.BlocksRead _, MessageUpdate.Progress _ -> 2;
      default -> 1;
    };
  }

  /**
   * Writes the pending changes without fsync. Then it prunes some old messages if the index is too
   * large, and adds look-up rows for some messages that lack them.
   */
  void flush(boolean mayDefer) throws StoreException {
    batch.write();
    if (isOverfull(mayDefer)) {
      prune();
    }
    runs.list(mayDefer);
  }

  /** Returns whether another {@link #flush} has work to do, even without updates. */
  boolean hasBacklog() {
    return runs.hasUnlisted() || isOverfull(/* mayDefer= */ false);
  }

  private boolean isOverfull(boolean mayDefer) {
    return runs.retained() - messagesMax
        > messagesMax / (mayDefer ? DEFERRED_SLACK_DIVISOR : SLACK_DIVISOR);
  }

  /** Returns the ranges of messages that were added or updated since the previous call. */
  List<MessageIndex.Change> takeChanges() {
    List<MessageIndex.Change> taken = changes;
    changes = new ArrayList<>();
    return taken.stream().distinct().toList();
  }

  private void addMessages(List<MessageRecord> messages) throws StoreException {
    if (!messages.isEmpty() && runs.add(messages)) {
      onAdded(messages);
    }
  }

  private void addOlder(MessageUpdate.OlderEntries older) throws StoreException {
    if (!older.messages().isEmpty() && runs.addOlder(older.messages(), older.chainMillis())) {
      onAdded(older.messages());
    }
  }

  private void onAdded(List<MessageRecord> messages) {
    MessageRecord newest = messages.getLast();
    changes.add(
        new MessageIndex.Change(newest.stream(), messages.getFirst().index(), newest.index()));
  }

  private void rewind(MessageUpdate.Rewound rewound) throws StoreException {
    stages.rewind(rewound);
    coverage.deleteProgress(rewound.stream());
    if (rewound.isIncoming()) {
      runs.remove(rewound.stream(), rewound.count() + 1, Long.MAX_VALUE);
      coverage.truncate(rewound.stream(), rewound.count());
    }
    batch.write();
  }

  private void prune() throws StoreException {
    Map<StreamId, Long> kept = new HashMap<>();
    for (StreamId stream : runs.prune(Math.min(PRUNING_STEP, runs.retained() - messagesMax))) {
      // Do not prune the stored events of entries that the backfill has yet to add. Blocks are read
      // only once, so those events would not be restored.
      boolean hasBlocks =
          !coverage.current(stream).blocks().isEmpty()
              || !coverage.current(stream.reverse()).blocks().isEmpty();
      kept.put(
          stream,
          Math.min(
              runs.firstIndex(stream),
              hasBlocks ? coverage.current(stream).floor() : Long.MAX_VALUE));
    }
    stages.prune(kept, runs.totals().oldest());
    runs.pruneRouteTransfers(kept);
    batch.write();
  }

  @Override
  public void close() {
    batch.close();
  }
}
