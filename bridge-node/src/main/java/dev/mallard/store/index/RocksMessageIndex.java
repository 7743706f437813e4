package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.DrainingThread;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreLimits;
import dev.mallard.store.kv.StoreMetrics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The message index in the journal's database, written by a dedicated thread. Updates wait in a
 * bounded queue and are written in batches without fsync. When the queue is full or the disk has
 * failed, updates are counted and dropped, because no guarantee depends on them ([G-4]). Stages and
 * outcomes have no visible effect for messages that were never added or have been pruned.
 */
public final class RocksMessageIndex implements MessageIndex, AutoCloseable {
  private final StoreDatabase database;
  private final StoreMetrics metrics;
  private final int queueMessagesMax;
  private final MessageTable table;
  private final MessageSearch search;
  private final DrainingThread<Batch> thread;
  private final WritePacer pacer = new WritePacer(System::nanoTime);
  private final ArrayDeque<MessageUpdate> queue = new ArrayDeque<>();
  private final TokenBridges tokenBridges = new TokenBridges();
  private final AtomicReference<@Nullable StoreException> failure = new AtomicReference<>();
  private int queuedMessages;
  private volatile Consumer<MessageRecord> readListener = message -> {};
  private volatile Consumer<MessageRecord> ticketListener = message -> {};
  private volatile Consumer<List<Change>> changeListener = changes -> {};

  /** The messages of unfinalized blocks, newest first. */
  private final UnfinalizedMessages unfinalized = new UnfinalizedMessages();

  private record Batch(List<MessageUpdate> updates, boolean mayDefer) {}

  /**
   * Opens the index without starting its thread, and converts an earlier release's messages. A
   * failed read stops only the index: see {@link #failure}.
   *
   * @param tokenBridges the TokenBridge address of each chain; messages from these senders are
   *     parsed as token transfers
   */
  public RocksMessageIndex(
      StoreDatabase database,
      StoreLimits limits,
      StoreMetrics metrics,
      Map<RsmId, BridgeAddress> tokenBridges)
      throws StoreException {
    tokenBridges.forEach(this.tokenBridges::add);
    this.database = database;
    this.metrics = metrics;
    this.queueMessagesMax = limits.indexQueueMessagesMax();
    Fingerprints fingerprints = new Fingerprints(new RunTable(database));
    this.table = new MessageTable(database, metrics, limits.messagesMax(), fingerprints);
    this.search =
        new MessageSearch(database, limits.searchScanMax(), this.tokenBridges, fingerprints);
    this.thread =
        new DrainingThread<>(
            "mallard-index",
            () -> queue.isEmpty() && !pacer.hasDeferred(),
            this::takeBatch,
            batch -> {
              write(batch.updates(), batch.mayDefer());
              pacer.endBatch(batch.mayDefer());
            });
    try {
      table.recover();
    } catch (StoreException e) {
      if (database.failure().isPresent()) {
        table.close();
        throw e;
      }
      failure.set(e);
    }
  }

  /** Starts the writer thread. */
  public void start() {
    thread.start();
  }

  @Override
  public void onEntries(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions) {
    MessageUpdate.Entries added =
        MessageUpdate.of(
            stream,
            sequence,
            epoch,
            entries,
            transactions,
            sender -> tokenBridges.mayBeTransfer(stream, sender));
    enqueue(added);
    added.messages().forEach(this::reportTicket);
  }

  @Override
  public void expectTokenBridge(RsmId chain) {
    tokenBridges.expect(chain);
  }

  @Override
  public void onTokenBridge(RsmId chain, BridgeAddress bridge) {
    tokenBridges.add(chain, bridge);
  }

  @Override
  public void setTicketListener(Consumer<MessageRecord> listener) {
    ticketListener = listener;
  }

  private void reportTicket(MessageRecord message) {
    if (message.ticket().isPresent()
        && tokenBridges.isSenderOf(message)
        && message.accounts().sender().isEmpty()) {
      ticketListener.accept(message);
    }
  }

  @Override
  public void onAccounts(StreamId stream, long index, TransferAccounts accounts) {
    enqueueNote(stream, StageTable.REFUND_ACCOUNT, StageRange.note(index, accounts.refundTo()));
    if (!accounts.sender().isEmpty()) {
      enqueueNote(stream, StageTable.SENDER_ACCOUNT, StageRange.note(index, accounts.sender()));
    }
  }

  @Override
  public void onStage(
      StreamId stream, long firstIndex, long lastIndex, MessageStage stage, long wallMillis) {
    if (lastIndex >= firstIndex) {
      enqueue(new MessageUpdate.Stage(stream, firstIndex, lastIndex, stage, wallMillis));
    }
  }

  @Override
  public void onOutcomes(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long wallMillis) {
    StageRange range = StageRange.of(firstIndex, outcomes, transaction, wallMillis);
    enqueue(new MessageUpdate.Outcomes(stream, stage.code(), range));
  }

  @Override
  public void onFailure(StreamId stream, long index, Bytes reason) {
    int kept = Math.min(reason.size(), EntryFact.REASON_BYTES_MAX);
    enqueueNote(stream, StageTable.REASON, StageRange.note(index, reason.slice(0, kept)));
  }

  @Override
  public void onFinal(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long chainMillis) {
    int kind = stage == MessageStage.RECEIPT ? StageTable.FINAL_RECEIPT : StageTable.FINAL;
    StageRange range = StageRange.of(firstIndex, outcomes, transaction, chainMillis);
    enqueue(new MessageUpdate.Outcomes(stream, kind, range));
  }

  @Override
  public void onRetried(
      StreamId stream, long index, Hash32 transaction, long chainMillis, boolean isFinal) {
    enqueueNote(
        stream, StageTable.RETRIED, StageRange.retried(index, transaction, chainMillis, isFinal));
  }

  @Override
  public boolean isRetryable(StreamId stream, long index) throws StoreException {
    return reader().isRetryable(stream, index);
  }

  @Override
  public void onFact(StreamId stream, long index, MessageStage stage, EntryFact fact) {
    enqueue(new MessageUpdate.Fact(stream, index, stage, fact));
  }

  @Override
  public void onDelay(StreamId stream, long index, TransferDelay delay, boolean isFinal) {
    int kind = isFinal ? StageTable.FINAL_DELAY : StageTable.DELAY;
    enqueueNote(stream, kind, StageRange.note(index, StageRange.note(delay)));
  }

  @Override
  public void onAnswer(StreamId stream, long index, long entry) {
    enqueueNote(
        stream, StageTable.UNHANDLED_RESPONSE, StageRange.note(index, Bytes.ofUnsignedLong(entry)));
  }

  @Override
  public void onRewound(StreamId stream, long count, boolean isIncoming) {
    enqueue(new MessageUpdate.Rewound(stream, count, isIncoming));
  }

  @Override
  public void onUnfinalized(List<UnfinalEntries> blocks) {
    changeListener.accept(unfinalized.replace(blocks, tokenBridges::of));
  }

  @Override
  public void setReadListener(Consumer<MessageRecord> listener) {
    readListener = listener;
  }

  @Override
  public List<EntryFact> facts(StreamId stream, long index) throws StoreException {
    // Peers trigger this read on the workers that verify bundles and acks, so it must not wait for
    // deferred writes. A peer repeats an unanswered query.
    return search.facts(stream, index);
  }

  @Override
  public Map<Long, TransferDelay> delayed(StreamId stream, boolean isFinal) throws StoreException {
    return reader().delayed(stream, isFinal);
  }

  @Override
  public Map<Long, Long> unhandledResponses(StreamId stream) throws StoreException {
    return reader().unhandledResponses(stream);
  }

  @Override
  public void setChangeListener(Consumer<List<Change>> listener) {
    changeListener = listener;
  }

  @Override
  public Optional<MessageRecord> find(StreamId stream, long index) throws StoreException {
    Optional<MessageRecord> kept = reader().find(stream, index);
    kept.ifPresent(readListener);
    kept.ifPresent(this::reportTicket);
    return kept.isPresent()
        ? kept
        : unfinalized.newestFirst().stream()
            .filter(message -> message.stream().equals(stream) && message.index() == index)
            .findFirst();
  }

  @Override
  public Page search(MessageQuery query) throws StoreException {
    Page page =
        reader()
            .search(
                query,
                unfinalized.newestFirst().stream().filter(query::matchesUnfinalized).toList());
    page.messages().forEach(this::reportTicket);
    return page;
  }

  /**
   * Returns the failure that stopped the index, if any. All later updates are dropped, but the
   * journal keeps working.
   */
  public Optional<StoreException> failure() {
    return Optional.ofNullable(failure.get());
  }

  /** Returns the read side, once any deferred updates are written. */
  private MessageSearch reader() {
    pacer.beforeRead();
    return search;
  }

  private Batch takeBatch() {
    Batch batch = new Batch(new ArrayList<>(queue), pacer.beginBatch(queuedMessages));
    queue.clear();
    queuedMessages = 0;
    return batch;
  }

  private void enqueueNote(StreamId stream, int kind, StageRange single) {
    enqueue(new MessageUpdate.Note(stream, kind, single));
  }

  private void enqueue(MessageUpdate update) {
    boolean isAccepted =
        thread.withLock(
            () -> !thread.isClosing() && (tryMergeIntoLast(update) || tryQueue(update)));
    if (!isAccepted) {
      onLost(update);
    }
  }

  private boolean tryQueue(MessageUpdate update) {
    if (queuedMessages + update.weight() > queueMessagesMax) {
      return false;
    }
    queue.add(update);
    queuedMessages += update.weight();
    if (queuedMessages > queueMessagesMax / 8) {
      pacer.onQueueFilling();
    }
    return true;
  }

  /**
   * Merges a stage update into the last queued one if possible, and returns whether it did.
   * Consecutive bundles often reach a stage in the same millisecond.
   */
  private boolean tryMergeIntoLast(MessageUpdate update) {
    if (update instanceof MessageUpdate.Stage next
        && queue.peekLast() instanceof MessageUpdate.Stage last) {
      Optional<MessageUpdate.Stage> merged = last.merged(next);
      if (merged.isPresent()) {
        queue.removeLast();
        queue.add(merged.get());
        return true;
      }
    }
    return false;
  }

  /**
   * Applies an update, or drops it if it exceeds the maximum record size. Third parties may control
   * the size, so an oversized update must not stop the index.
   */
  private void apply(MessageUpdate update) throws StoreException {
    try {
      table.apply(update);
    } catch (IllegalArgumentException tooLong) {
      onLost(update);
    }
  }

  private void write(List<MessageUpdate> updates, boolean mayDefer) {
    try {
      if (failure.get() == null && database.failure().isEmpty()) {
        for (MessageUpdate update : updates) {
          apply(update);
        }
        table.flush(mayDefer);
        if (!updates.isEmpty()) {
          changeListener.accept(table.takeChanges());
        }
        return;
      }
    } catch (StoreException e) {
      failure.set(e);
    } catch (RuntimeException | Error bug) {
      failure.set(
          new StoreException(
              String.format(
                  Locale.ROOT,
                  "store %s: the message index stopped: %s. Message delivery continues; report this"
                      + " and restart the node",
                  database.folder(),
                  bug),
              bug));
    }
    updates.forEach(this::onLost);
  }

  private void onLost(MessageUpdate update) {
    metrics.add(StoreMetrics.Counter.INDEX_LOST_MESSAGES, update.weight());
  }

  /** Writes the queued updates, then stops the writer thread. */
  @Override
  public void close() {
    pacer.close();
    thread.close();
    table.close();
  }
}
