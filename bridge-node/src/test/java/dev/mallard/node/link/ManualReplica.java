package dev.mallard.node.link;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.follow.LinkListener;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.ManualLoop;
import dev.mallard.picsou.internal.replica.ManualWorkers;
import dev.mallard.picsou.internal.replica.PeerRouter;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StreamMemory;
import dev.mallard.picsou.internal.replica.port.StreamObserver;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Replica 0 of a chain on a real store, with loops and workers that the test runs manually. */
final class ManualReplica implements PeerTransport, LinkListener, Journal {
  private static final BridgeAddress INBOX =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000000ff");

  final List<PeerMessage> sent = new ArrayList<>();
  final List<PeerFault> faults = new ArrayList<>();
  final BridgeReplica replica;
  final RemoteStatusQuery remoteStatus;

  /**
   * The number of further commits that reach the disk. Later commits are lost, as after kill -9.
   */
  int commitsLeft = Integer.MAX_VALUE;

  private final List<ManualLoop> loops = new ArrayList<>();
  private final ManualWorkers workers = new ManualWorkers();
  private final BridgeStore store;
  private final PeerRouter router;

  ManualReplica(StakeTable local, StakeTable remote, BridgeStore store) throws StoreException {
    this(local, remote, store, new PrunedChain().submitter(Blocks.STREAM));
  }

  ManualReplica(StakeTable local, StakeTable remote, BridgeStore store, DeliverySubmitter submitter)
      throws StoreException {
    this.store = store;
    ReplicaPorts ports =
        new ReplicaPorts(
            name -> {
              loops.add(new ManualLoop());
              return loops.getLast();
            },
            workers,
            workers,
            this,
            this,
            StreamObserver.NONE,
            new DeliveryPort.ToChain(submitter, workers),
            Validators.key(1),
            SignatureSchemes.fastest(),
            () -> {},
            StreamMemory.unshared());
    replica =
        new BridgeReplica(
            new ReplicaValues(
                Topology.of(local, remote, 0),
                C3bParameters.defaults(),
                new DeliveryLimits(128, 64, 12),
                INBOX,
                INBOX,
                0,
                BundleLimits.V1,
                Optional.empty(),
                Routing.ALL_TO_ALL_MAX),
            ports);
    remoteStatus = RemoteStatusQuery.attach(replica, ports, new NoOpIndex());
    router = new PeerRouter(local.rsm(), Set.of(remote.rsm()));
    router.bind(this);
    router.add(replica);
    replica.start();
  }

  void receive(ReplicaId from, PeerMessage message) {
    router.onMessages(from, List.of(withOwnBody(message)), () -> {});
    settle();
  }

  void settle() {
    do {
      workers.runPending();
      loops.forEach(ManualLoop::runPending);
    } while (workers.waiting() > 0);
  }

  void advanceSecond() {
    settle();
    loops.forEach(loop -> loop.now += 1_000);
    replica.source().onTick(loops.getFirst().now);
  }

  /** Advances time and ticks both streams. */
  void advance(long millis) {
    settle();
    loops.forEach(loop -> loop.now += millis);
    replica.source().onTick(loops.getFirst().now);
    replica.destination().onTick(loops.getLast().now);
    settle();
  }

  @Nullable Throwable haltCause() {
    return loops.getFirst().haltCause;
  }

  <T> List<T> sent(Class<T> type) {
    return sent.stream().filter(type::isInstance).map(type::cast).toList();
  }

  @Override
  public boolean send(ReplicaId to, PeerMessage message) {
    return sent.add(withOwnBody(message));
  }

  @Override
  public boolean isConnected(ReplicaId peer) {
    return true;
  }

  @Override
  public void onFault(ReplicaId peer, PeerFault fault) {
    faults.add(fault);
  }

  @Override
  public boolean isReadWanted() {
    return replica.source().isReadWanted();
  }

  @Override
  public void onOutbox(OutboxRead.Progress progress) {
    replica.source().onOutbox(progress);
  }

  @Override
  public void onFinalityBroken(BlockRef expected, BlockRef found) {}

  @Override
  public void onInbox(InboxState latest, InboxState finalized) {}

  @Override
  public void onInboxEpoch(BelievedTable trusted) {}

  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    if (commitsLeft-- <= 0) {
      return new CompletableFuture<>();
    }
    CompletableFuture<Void> outcome = store.commit(writes);
    outcome.exceptionally(refusal -> null).join();
    return outcome;
  }

  @Override
  public boolean hasCapacity(long bytes) {
    return true;
  }

  @Override
  public RecoveredSource loadSource(StreamId stream) throws StoreException {
    return store.loadSource(stream);
  }

  @Override
  public RecoveredDestination loadDestination(StreamId stream) throws StoreException {
    return store.loadDestination(stream);
  }

  @Override
  public List<EpochStart> loadStakes(StreamId stream) throws StoreException {
    return store.loadStakes(stream);
  }

  @Override
  public Optional<CertifiedBundle> readInbound(StreamId stream, long sequence)
      throws StoreException {
    return store.readInbound(stream, sequence);
  }

  @Override
  public Optional<CertifiedBundle> readOutbound(StreamId stream, long sequence)
      throws StoreException {
    return store.readOutbound(stream, sequence);
  }

  @Override
  public Optional<Attestation> readAttested(StreamId stream, long sequence) throws StoreException {
    return store.readAttested(stream, sequence);
  }

  /** Copies a bundle's body into pooled memory, as a connection does. Throws if it was released. */
  private static PeerMessage withOwnBody(PeerMessage message) {
    if (!(message instanceof PeerMessage.BundleMessage(var bundle, long top, long quacked))) {
      return message;
    }
    EncodedEntries body =
        new EncodedEntries(
            PooledBytes.write(bundle.body().sizeBytes(), bundle.body().encoded()::appendTo));
    return new PeerMessage.BundleMessage(
        new OfferedBundle(bundle.header(), body, bundle.proof()), top, quacked);
  }
}
