package dev.mallard.node;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.index.Backfill;
import dev.mallard.node.index.EntrySource;
import dev.mallard.node.index.LinkIndex;
import dev.mallard.node.index.OutboxPosition;
import dev.mallard.node.index.OutgoingStream;
import dev.mallard.node.index.entries.IndexedHistory;
import dev.mallard.node.index.entries.MissingEntries;
import dev.mallard.node.link.RemoteStatusQuery;
import dev.mallard.node.monitors.MonitorScheduler;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.FinalizedState;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates a {@link LinkIndex} for the streams with each remote chain, and fills the gaps of the
 * message index in the background.
 */
final class NodeIndexer implements AutoCloseable {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final ChainConnector chain;
  private final BridgeStore store;
  private final Backfill backfill;
  private final Map<RsmId, LinkIndex> links = new ConcurrentHashMap<>();
  private final MonitorScheduler scheduler = new MonitorScheduler();
  private volatile NodeConfig config;
  private volatile Optional<WatchedChain> contracts;

  NodeIndexer(NodeConfig config, ChainConnector chain, BridgeStore store) {
    this.config = config;
    this.chain = chain;
    this.store = store;
    this.contracts = contractsOf(config);
    this.backfill = new Backfill(config.index().readsPerSecond());
  }

  private static Optional<WatchedChain> contractsOf(NodeConfig config) {
    return NodeChain.local(config.chain(), ConfiguredChains.valid(config)).map(WatchedChain::of);
  }

  /** Switches to the RPC endpoints and remote chains of a changed configuration. */
  void onConfig(NodeConfig next) {
    Optional<WatchedChain> before = contracts;
    config = next;
    contracts = contractsOf(next);
    before.ifPresent(WatchedChain::close);
  }

  /**
   * Returns the message index's status for a node that has not read its chain yet: every configured
   * stream is unread.
   */
  static IndexStatus unread(NodeConfig config) {
    return status(config, Map.of());
  }

  IndexStatus status() {
    return status(config, links);
  }

  private static IndexStatus status(NodeConfig config, Map<RsmId, LinkIndex> links) {
    List<IndexStatus.StreamIndex> streams = new ArrayList<>();
    for (NodeConfig.Remote remote : config.remotes()) {
      LinkIndex link = links.get(remote.id());
      if (link == null) {
        StreamId outgoing = new StreamId(config.chain().id(), remote.id());
        streams.add(IndexStatus.StreamIndex.unread(outgoing));
        streams.add(IndexStatus.StreamIndex.unread(outgoing.reverse()));
      } else {
        streams.addAll(link.status());
      }
    }
    return new IndexStatus(streams);
  }

  /** Starts indexing a replica's streams. The caller connects the result to the follower. */
  LinkIndex add(BridgeReplica replica, RemoteStatusQuery remoteStatus, FinalizedState.Origin origin)
      throws StoreException {
    StreamId incoming = replica.destination().stream();
    FinalizedState.Replaced replaced = store.finalizedState().replaced(incoming.source());
    LinkIndex.Setup setup =
        new LinkIndex.Setup(
            store.messages(),
            incoming,
            ContractServices.traits(config).of(config.chain().id()),
            replaced.eventsFrom(),
            replaced.recovery(),
            NodeClock.SYSTEM::nowMillis);
    OutgoingStream outgoing =
        new StoredStream(
            store, replica.source(), origin.limits(), origin.validators().epoch().number());
    EntrySource others =
        chain.hasPrivatePayloads()
            ? EntrySource.NONE
            : new MissingEntries(
                replica, store.messages(), contracts.map(_ -> () -> contracts.orElseThrow()));
    LinkIndex link =
        new LinkIndex(
            setup, chain.history().map(past -> new LinkIndex.PastChain(past, outgoing)), others);
    if (contracts.isPresent()) {
      link.checkPayouts(() -> contracts.orElseThrow());
    }
    links.put(incoming.source(), link);
    remoteStatus.useHistory(new IndexedHistory(() -> new IndexStatus(link.status())));
    setup
        .traits()
        .deferredExecution()
        .ifPresent(inbox -> remoteStatus.setAnsweredBytesMax(inbox.answeredBytesMax()));
    backfill.add(link);
    return link;
  }

  void remove(RsmId remote) {
    Optional.ofNullable(links.remove(remote)).ifPresent(backfill::remove);
  }

  /**
   * Tells the indexer that a REST client has read a message to or from {@code remote}, so that it
   * can check sooner whether the message's status has changed.
   */
  void onRead(RsmId remote, MessageRecord message) {
    Optional.ofNullable(links.get(remote)).ifPresent(link -> link.onRead(message));
  }

  void start() {
    scheduler.start(
        "backfill", RETRY, () -> Duration.ofMillis(backfill.step(NodeClock.SYSTEM.nowMillis())));
  }

  /**
   * Stops the backfill of the message index. It interrupts a read in progress and waits for it to
   * end, so that the read cannot store outdated data after an Inbox's rewind.
   */
  @Override
  public void close() {
    scheduler.closeAndInterrupt();
    contracts.ifPresent(WatchedChain::close);
    scheduler.awaitTermination(STOP_TIMEOUT);
  }

  private record StoredStream(
      BridgeStore journal, SourceStream source, BundleLimits limits, long firstEpoch)
      implements OutgoingStream {
    @Override
    public Optional<OutboxPosition> end() throws StoreException {
      Optional<StoreWrite.Cursor> stored = journal.readCursor(source.stream());
      long sequence = stored.map(StoreWrite.Cursor::lastSequence).orElse(0L);
      long epoch =
          journal.loadStakes(source.stream()).stream()
              .filter(start -> start.bundle() <= sequence + 1)
              .mapToLong(start -> start.table().epoch().number())
              .max()
              .orElse(firstEpoch);
      // The stored cursor's entry count can already include entries of the block after the cursor's
      // block, so the position names that later block.
      return stored
          .map(StoreWrite.Cursor::cursor)
          .map(at ->
              new OutboxPosition(at.count(), at.acc(), sequence, epoch, at.block().number() + 1));
    }

    @Override
    public long quacked() {
      return source.status().quacked();
    }
  }
}
