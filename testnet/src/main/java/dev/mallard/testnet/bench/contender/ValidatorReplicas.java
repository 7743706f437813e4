package dev.mallard.testnet.bench.contender;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.IndexObserver;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.host.LoopLimits;
import dev.mallard.picsou.internal.host.ThreadLoop;
import dev.mallard.picsou.internal.host.ThreadWorkers;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.PeerRouter;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.bench.cluster.BatchLog;
import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Clusters;
import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.cluster.Replica;
import dev.mallard.testnet.bench.cluster.Sink;
import dev.mallard.testnet.bench.cluster.SourceLimit;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Runs the replicas of both clusters as a validator's node does, on a simulated chain. That chain
 * executes a batch once all live destination replicas hold it.
 */
record ValidatorReplicas(List<Node> nodes) implements Contender.Running {
  private static final int WORKERS = 2;
  private static final int WORKER_QUEUE = 4_096;
  private static final int READ_BATCHES = 4;
  private static final int WAIT_MILLIS = 10;

  /**
   * The number of executed batches that a replica retains. Few are needed, because a batch counts
   * as executed only once all live destination replicas have it.
   */
  private static final int RETENTION_BATCHES = 8;

  static ValidatorReplicas start(
      Clusters clusters, BenchScenario scenario, Batches batches, SourceLimit limit, Path folder)
      throws IOException {
    ValidatorReplicas running = new ValidatorReplicas(new ArrayList<>());
    try {
      for (Replica replica : Clusters.alive(clusters.all()).toList()) {
        running.nodes().add(new Node(clusters, scenario, replica, batches, limit, folder));
      }
    } catch (StoreException e) {
      running.close();
      throw e;
    }
    running.nodes().forEach(Node::start);
    return running;
  }

  @Override
  public void check() {
    nodes.forEach(Node::check);
  }

  @Override
  public void crash(Replica replica) {
    replica.crash();
    nodes.stream().filter(node -> node.replica.equals(replica)).forEach(Node::close);
    nodes.removeIf(node -> node.replica.equals(replica));
  }

  @Override
  public void close() {
    nodes.forEach(Node::close);
  }

  /** One replica's streams, wired as in a real node. */
  static final class Node implements AutoCloseable {
    private final Replica replica;
    private final BridgeReplica streams;
    private final ThreadWorkers workers;
    private final BridgeStore store;
    private final Semaphore mayRead = new Semaphore(0);
    private final Thread reader;
    private final boolean isSource;
    private volatile boolean isClosed;

    Node(
        Clusters clusters,
        BenchScenario scenario,
        Replica replica,
        Batches batches,
        SourceLimit limit,
        Path folder)
        throws StoreException {
      this.replica = replica;
      this.isSource = replica.id().rsm().equals(Clusters.STREAM.source());
      StakeTable local = isSource ? clusters.source() : clusters.destination();
      StakeTable remote = isSource ? clusters.destination() : clusters.source();
      this.workers = new ThreadWorkers("worker", WORKERS, WORKER_QUEUE);
      StreamId stream = Clusters.STREAM;
      this.store =
          BridgeStore.open(
              folder.resolve("store of " + replica.id().key()),
              new StoreIdentity(
                  replica.id().rsm(), replica.id().key(), List.of(stream, stream.reverse())),
              Clusters.MEMORY.store());
      ReplicaInstruments instruments = new ReplicaInstruments(clusters, scenario, replica);
      SinkJournal sinkJournal =
          new SinkJournal(
              store, replica.sink(), clusters::receivedByAll, batch -> onProgress(batch, batches));
      ReplicaValues values =
          new ReplicaValues(
              new Topology(
                  new EpochTables(local), new EpochTables(remote), replica.key().address()),
              instruments.parameters(C3bParameters.defaults()),
              new DeliveryLimits(256, 64, 12),
              Clusters.STREAM.destination().asAddress(),
              Clusters.STREAM.destination().asAddress(),
              RETENTION_BATCHES,
              BundleLimits.V1,
              Optional.empty(),
              Routing.ALL_TO_ALL_MAX);
      this.streams =
          new BridgeReplica(
              values,
              new ReplicaPorts(
                  name -> new ThreadLoop(name, new LoopLimits(4_096, 100, 1_000)),
                  workers,
                  workers,
                  instruments.transport(replica.network()),
                  sinkJournal,
                  new IndexObserver(store.messages()),
                  new DeliveryPort.ToApplication(_ -> {}, Long.MAX_VALUE),
                  replica.key(),
                  SignatureSchemes.fastest(),
                  mayRead::release,
                  Clusters.MEMORY.streams(1)));
      PeerRouter router = new PeerRouter(local.rsm(), Set.of(remote.rsm()));
      router.bind(replica.network());
      router.add(streams);
      replica.listen(router);
      BatchLog log = new BatchLog(batches, limit, new KeccakAccumulator());
      this.reader = new Thread(() -> read(log), "source-" + replica.index());
    }

    void start() {
      streams.start();
      if (isSource) {
        reader.start();
      }
    }

    /**
     * Passes blocks from the log to the source stream whenever the stream asks for more. This
     * replaces the follower, and acts like a chain that always has unread blocks.
     */
    private void read(BatchLog log) {
      SourceStream source = streams.source();
      try {
        while (!isClosed) {
          if (source.isReadWanted()) {
            OutboxRead.Progress progress = log.read(READ_BATCHES);
            if (progress.blocks().isEmpty()) {
              return;
            }
            source.onOutbox(progress);
          } else if (mayRead.tryAcquire(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
            mayRead.drainPermits();
          }
        }
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    }

    /** Reports all batches up to the given one to the destination stream as finally executed. */
    private void onProgress(long batch, Batches batches) {
      InboxState executed =
          new InboxState(
              BatchLog.head(batch).ref(),
              batches.entriesUpTo(batch),
              batch,
              batches.epoch(batch),
              Hash32.ZERO);
      streams.destination().onInbox(executed, executed);
    }

    void check() {
      String halted = streams.source().status().halted() + streams.destination().status().halted();
      if (!halted.isEmpty()) {
        throw new IllegalStateException("a stream halted: " + halted);
      }
    }

    @Override
    public void close() {
      isClosed = true;
      reader.interrupt();
      streams.close();
      workers.close();
      store.close();
    }
  }

  /**
   * Wraps a replica's journal, and passes each inbound bundle to the replica's sink once it is
   * durable.
   */
  static final class SinkJournal extends ForwardingJournal {
    /**
     * The minimum number of new batches that all live destination replicas must have received
     * before the {@code progress} callback is called again.
     */
    private static final int PROGRESS_BATCHES = 32;

    private final Sink sink;
    private final LongSupplier receivedByAll;
    private final LongConsumer progress;
    private volatile long reported;

    /**
     * Wraps the journal of one replica.
     *
     * @param receivedByAll supplies the last batch that all live destination replicas have received
     *     without a gap
     * @param progress receives that batch number as it advances
     */
    SinkJournal(Journal disk, Sink sink, LongSupplier receivedByAll, LongConsumer progress) {
      super(disk);
      this.sink = sink;
      this.receivedByAll = receivedByAll;
      this.progress = progress;
    }

    @Override
    public CompletableFuture<Void> commit(List<StoreWrite> writes) {
      return super.commit(writes)
          .whenComplete((durable, failure) -> {
            if (failure == null) {
              for (StoreWrite write : writes) {
                if (write instanceof StoreWrite.Inbound(CertifiedBundle bundle)) {
                  onDurable(bundle);
                }
              }
            }
          });
    }

    private void onDurable(CertifiedBundle bundle) {
      sink.accept(bundle.sequence(), bundle.body().encoded());
      long received = receivedByAll.getAsLong();
      if (received >= reported + PROGRESS_BATCHES) {
        reported = received;
        progress.accept(received);
      }
    }
  }
}
