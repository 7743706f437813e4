package dev.mallard.testnet.bench.contender;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.IndexObserver;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.host.LoopLimits;
import dev.mallard.picsou.internal.host.ThreadLoop;
import dev.mallard.picsou.internal.host.ThreadWorkers;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.PeerRouter;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.PlaceholderSigner;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SignerRecovery;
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
import dev.mallard.testnet.bench.cluster.SourceLimit;
import dev.mallard.testnet.sim.plan.Altered;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs Mallard's production stream code in the benchmark. Each constant is one combination of
 * encryption, signatures and persistence.
 */
public enum MallardContender implements Contender {
  /**
   * The configuration of an EVM chain's validator: TLS, signatures, journal and message index,
   * keccak, and the bundle limits of protocol version 1.
   */
  VALIDATOR(
      "mallard, validator", "no loss with under 1/3 Byzantine, even if all replicas lose power"),
  /** No signatures, encryption or persistence. */
  PLAIN("mallard, plain", "no loss while enough members are up; members and network trusted"),
  /** TLS encryption only. */
  TLS("mallard +tls", "as above; the network need not be trusted"),
  /** TLS and signatures. */
  SIGNED("mallard +signatures", "as above; under 1/3 may be Byzantine"),
  /** TLS, signatures and a journal on disk. */
  DURABLE("mallard +disk", "as above; no loss even if all replicas lose power");

  private static final int WORKERS = 2;
  private static final int WORKER_QUEUE = 4_096;
  private static final int READ_BATCHES = 4;
  private static final int WAIT_MILLIS = 10;

  /**
   * The number of executed batches that a replica retains. Few are needed, because a batch counts
   * as executed only once all live destination replicas have it.
   */
  private static final int RETENTION_BATCHES = 8;

  private final String title;
  private final String guarantees;

  MallardContender(String title, String guarantees) {
    this.title = title;
    this.guarantees = guarantees;
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public String guarantees() {
    return guarantees;
  }

  @Override
  public Protection protection() {
    return switch (this) {
      case PLAIN -> Protection.PLAIN;
      case TLS -> Protection.ENCRYPTED;
      case SIGNED, DURABLE, VALIDATOR -> Protection.SIGNED;
    };
  }

  @Override
  public String bundles() {
    return switch (this) {
      case PLAIN, TLS -> "CRC-32C, 256 KiB";
      case SIGNED, DURABLE -> "SHA-256, 256 KiB";
      case VALIDATOR -> "keccak, 64 entries, 64 KiB";
    };
  }

  private Accumulator accumulator() {
    return switch (this) {
      case PLAIN, TLS -> LogAccumulator.CHECKSUM;
      case SIGNED, DURABLE -> LogAccumulator.HASH;
      case VALIDATOR -> new KeccakAccumulator();
    };
  }

  @Override
  public Batches batches(int messageBytes) {
    return this == VALIDATOR ? new OutboxBatches(messageBytes) : new Batches(messageBytes);
  }

  /**
   * Returns true only for {@link #VALIDATOR}, where processing a full send window of bundles takes
   * several seconds.
   */
  @Override
  public boolean isSlowToSettle() {
    return this == VALIDATOR;
  }

  @Override
  public Running start(
      Clusters clusters, BenchScenario scenario, Batches batches, SourceLimit limit, Path folder)
      throws IOException {
    Nodes running = new Nodes(new ArrayList<>());
    try {
      for (Replica replica : Clusters.alive(clusters.all()).toList()) {
        running.nodes().add(new Node(clusters, scenario, replica, batches, limit, folder));
      }
    } catch (StoreException e) {
      running.close();
      throw new IOException(e.getMessage(), e);
    }
    running.nodes().forEach(Node::start);
    return running;
  }

  private record Nodes(List<Node> nodes) implements Running {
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
  }

  /** One replica's streams, wired as in a real node. */
  private final class Node implements AutoCloseable {
    private final Replica replica;
    private final BridgeReplica streams;
    private final ThreadWorkers workers;
    private final Journal journal;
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
      this.journal = journal(replica, folder);
      Accumulator accumulator = accumulator();
      SinkJournal sinkJournal =
          new SinkJournal(
              journal,
              replica.sink(),
              clusters::receivedByAll,
              batch -> onProgress(batch, batches));
      BridgeSigner signer =
          protection().isSigned() ? replica.key() : new PlaceholderSigner(replica.key().address());
      SignerRecovery recovery =
          protection().isSigned()
              ? SignatureSchemes.fastest()
              : PlaceholderSigner.UNVERIFIED_RECOVERY;
      ReplicaValues values =
          new ReplicaValues(
              new Topology(
                  new EpochTables(local), new EpochTables(remote), replica.key().address()),
              Altered.of(C3bParameters.defaults(), "phiBits", scenario.phiBits()),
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
                  transport(scenario, replica, signer),
                  sinkJournal,
                  new IndexObserver(index()),
                  new DeliveryPort.ToApplication(_ -> {}),
                  signer,
                  recovery,
                  mayRead::release,
                  Clusters.MEMORY.streams(1)),
              new LogMachines(accumulator));
      PeerRouter router = new PeerRouter(local.rsm(), Set.of(remote.rsm()));
      router.bind(replica.network());
      router.add(streams);
      replica.listen(router);
      BatchLog log = new BatchLog(batches, limit, accumulator);
      this.reader = new Thread(() -> read(log), "source-" + replica.index());
    }

    private PeerTransport transport(BenchScenario scenario, Replica replica, BridgeSigner signer) {
      boolean isByzantine =
          !isSource && scenario.isFaulty(replica.index()) && scenario.falseAck().isPresent();
      return isByzantine
          ? scenario.falseAck().get().wrap(replica.network(), signer)
          : replica.network();
    }

    private Journal journal(Replica replica, Path folder) throws StoreException {
      if (MallardContender.this != DURABLE && MallardContender.this != VALIDATOR) {
        return new MemoryJournal();
      }
      StreamId stream = Clusters.STREAM;
      return BridgeStore.open(
          folder.resolve("store of " + replica.id().key()),
          new StoreIdentity(
              replica.id().rsm(), replica.id().key(), List.of(stream, stream.reverse())),
          Clusters.MEMORY.store());
    }

    private MessageIndex index() {
      return MallardContender.this == VALIDATOR && journal instanceof BridgeStore store
          ? store.messages()
          : new NoOpIndex();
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
      if (journal instanceof BridgeStore store) {
        store.close();
      }
    }
  }

  /**
   * Creates a stream's state machines with a delivery plan in which no replica ever submits a
   * delivery. The benchmark has no Inbox: each destination replica consumes the arriving bundles
   * itself.
   */
  private record LogMachines(Accumulator accumulator) implements StateMachines {}
}
