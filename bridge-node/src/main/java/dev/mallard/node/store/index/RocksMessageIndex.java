package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.node.store.index.coverage.Coverage;
import dev.mallard.picsou.internal.kv.DrainingThread;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The message index in the journal's database, written by a dedicated thread. Updates wait in a
 * bounded queue and are written in batches without fsync. When the queue is full or the disk has
 * failed, updates are counted and dropped, because no guarantee depends on them ([G-4]). Stages and
 * outcomes have no visible effect for messages that were never added or have been pruned.
 */
public final class RocksMessageIndex extends UpdateWriter implements MessageIndex, AutoCloseable {
  private final StoreDatabase database;
  private final StoreMetrics metrics;
  private final int queueMessagesMax;
  private final MessageTable table;
  private final Function<StoreDatabase, MessageSearch> search;
  private final DrainingThread<Batch> thread;
  private final WritePacer pacer = new WritePacer(System::nanoTime);
  private final ArrayDeque<MessageUpdate> queue = new ArrayDeque<>();

  private final AtomicReference<@Nullable StoreException> failure = new AtomicReference<>();
  private int queuedMessages;
  private volatile boolean hasBacklog;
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
      RsmId local,
      StoreLimits limits,
      StoreMetrics metrics,
      Map<RsmId, BridgeAddress> tokenBridges)
      throws StoreException {
    super(new TokenBridges(), 0);
    tokenBridges.forEach(tokenBridges()::add);
    this.database = database;
    this.metrics = metrics;
    this.queueMessagesMax = limits.indexQueueMessagesMax();
    this.table = new MessageTable(database, metrics, limits.messagesMax());
    this.search =
        snapshot -> new MessageSearch(snapshot, limits.searchScanMax(), tokenBridges(), local);
    this.thread =
        new DrainingThread<>(
            "mallard-index",
            this::isIdle,
            this::takeBatch,
            batch -> {
              writeBatch(batch.updates(), batch.mayDefer());
              pacer.endBatch(batch.mayDefer());
            });
    try {
      table.recover();
      hasBacklog = table.hasBacklog();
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
  public boolean offer(Consumer<IndexWriter> facts) {
    MessageUpdate.Group group = collect(facts);
    return group.updates().isEmpty() || (tryEnqueue(group) && isWorking());
  }

  @Override
  public boolean write(Consumer<IndexWriter> facts) {
    MessageUpdate.Group group = collect(facts);
    // This bypasses the queue's limit. The queue still stays bounded, because each caller waits
    // until its own group of updates is written.
    if (!thread.withLock(() -> !thread.isClosing() && queue.add(group))) {
      return false;
    }
    pacer.endPause();
    reportTickets(group);
    try {
      return group.isWritten().get();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public Coverage coverage(StreamId stream) {
    return table.coverage().written(stream);
  }

  @Override
  public Optional<Bytes> progress(StreamId stream, String name) throws StoreException {
    return table.coverage().progress(stream, name);
  }

  @Override
  public void expectTokenBridge(RsmId chain) {
    tokenBridges().expect(chain);
  }

  @Override
  public void onTokenBridge(RsmId chain, BridgeAddress bridge) {
    tokenBridges().add(chain, bridge);
  }

  @Override
  public void setTokenBridge(RsmId chain, BridgeAddress bridge) {
    tokenBridges().set(chain, bridge);
  }

  @Override
  public void setRoutes(RsmId chain, List<BridgeAddress> routes) {
    tokenBridges().setRoutes(chain, routes);
  }

  @Override
  public List<Long> unparsedBundles(StreamId stream) throws StoreException {
    return read(reader -> reader.unparsedBundles(stream));
  }

  @Override
  public void setTicketListener(Consumer<MessageRecord> listener) {
    ticketListener = listener;
  }

  private void reportTickets(MessageUpdate update) {
    switch (update) {
      case MessageUpdate.Entries entries -> entries.messages().forEach(this::reportTicket);
      case MessageUpdate.Group group -> group.updates().forEach(this::reportTickets);
      default -> {}
    }
  }

  private void reportTicket(MessageRecord message) {
    if (message.ticket().isPresent()
        && tokenBridges().isSenderOf(message)
        && message.accounts().sender().isEmpty()) {
      ticketListener.accept(message);
    }
  }

  @Override
  public void onUnfinalized(List<UnfinalEntries> blocks) {
    changeListener.accept(unfinalized.replace(blocks, tokenBridges()));
  }

  @Override
  public void setReadListener(Consumer<MessageRecord> listener) {
    readListener = listener;
  }

  @Override
  public EntryFact.Refund refund(StreamId stream, long index) throws StoreException {
    return database.atSnapshot(
        snapshot -> search.apply(snapshot).refund(stream, index, new StageTable(snapshot)));
  }

  @Override
  public Optional<FinalReceipt> finalReceipt(StreamId stream, long index) throws StoreException {
    return database.atSnapshot(snapshot -> search.apply(snapshot).finalReceipt(stream, index));
  }

  @Override
  public List<EntryFact> facts(StreamId stream, long index) throws StoreException {
    // Peers trigger this read on the workers that verify bundles and acks, so it must not wait for
    // deferred writes. A peer repeats an unanswered query.
    return database.atSnapshot(snapshot -> search.apply(snapshot).facts(stream, index));
  }

  @Override
  public Map<Long, TransferDelay> delayed(StreamId stream, boolean isFinal) throws StoreException {
    return read(reader -> reader.delayed(stream, isFinal));
  }

  @Override
  public Map<Long, Long> unhandledResponses(StreamId stream) throws StoreException {
    return read(reader -> reader.unhandledResponses(stream));
  }

  @Override
  public void setChangeListener(Consumer<List<Change>> listener) {
    changeListener = listener;
  }

  @Override
  public void reportChange(Change change) {
    changeListener.accept(List.of(change));
  }

  @Override
  public Optional<MessageRecord> find(StreamId stream, long index) throws StoreException {
    Optional<MessageRecord> kept = read(reader -> reader.find(stream, index));
    kept.ifPresent(readListener);
    kept.ifPresent(this::reportTicket);
    return kept.isPresent()
        ? kept
        : unfinalized.newestFirst().stream()
            .filter(message -> message.stream().equals(stream) && message.index() == index)
            .map(tokenBridges()::withListing)
            .findFirst();
  }

  @Override
  public Page search(MessageQuery query) throws StoreException {
    List<MessageRecord> recent =
        unfinalized.newestFirst().stream()
            .map(tokenBridges()::withListing)
            .filter(query::matchesUnfinalized)
            .toList();
    Page page = read(reader -> reader.search(query, recent));
    page.messages().forEach(this::reportTicket);
    page.messages().stream().filter(message -> !recent.contains(message)).forEach(readListener);
    return page;
  }

  /**
   * Returns the failure that stopped the index, if any. All later updates are dropped, but the
   * journal keeps working.
   */
  public Optional<StoreException> failure() {
    return Optional.ofNullable(failure.get());
  }

  /** Reads one consistent state, once any deferred updates are written. */
  private <T> T read(StoreDatabase.Read<MessageSearch, T> query) throws StoreException {
    pacer.beforeRead();
    return database.atSnapshot(snapshot -> query.apply(search.apply(snapshot)));
  }

  private boolean isIdle() {
    return queue.isEmpty()
        && !pacer.hasDeferred()
        && (!hasBacklog || thread.isClosing() || !isWorking());
  }

  private boolean isWorking() {
    return failure.get() == null && database.failure().isEmpty();
  }

  private Batch takeBatch() {
    Batch batch = new Batch(new ArrayList<>(queue), pacer.beginBatch(queuedMessages));
    queue.clear();
    queuedMessages = 0;
    return batch;
  }

  @Override
  void enqueue(MessageUpdate update) {
    tryEnqueue(update);
  }

  private boolean tryEnqueue(MessageUpdate update) {
    boolean isAccepted =
        thread.withLock(
            () -> !thread.isClosing() && (tryMergeIntoLast(update) || tryQueue(update)));
    if (!isAccepted) {
      onLost(update);
    }
    reportTickets(update);
    return isAccepted;
  }

  private boolean tryQueue(MessageUpdate update) {
    if (queuedMessages + update.weight() > queueMessagesMax) {
      return false;
    }
    queue.add(update);
    queuedMessages += update.weight();
    if (queuedMessages > queueMessagesMax / 8) {
      pacer.endPause();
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

  private void writeBatch(List<MessageUpdate> updates, boolean mayDefer) {
    try {
      if (isWorking()) {
        for (MessageUpdate update : updates) {
          apply(update);
        }
        table.flush(mayDefer);
        hasBacklog = table.hasBacklog();
        updates.forEach(update -> complete(update, true));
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
    complete(update, false);
  }

  private static void complete(MessageUpdate update, boolean isWritten) {
    if (update instanceof MessageUpdate.Group group) {
      group.isWritten().complete(isWritten);
    }
  }

  /** Writes the queued updates, then stops the writer thread. */
  @Override
  public void close() {
    pacer.close();
    thread.close();
    table.close();
  }
}
