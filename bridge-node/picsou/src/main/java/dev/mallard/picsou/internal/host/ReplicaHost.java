package dev.mallard.picsou.internal.host;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.log.MemoryJournal;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.PeerNetworkOptions;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.PeerRouter;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StreamMemory;
import dev.mallard.picsou.internal.replica.port.StreamObserver;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.PlaceholderSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.RsmId;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;

/** The worker pools and the peer network that the replicas of one key share. */
public final class ReplicaHost implements AutoCloseable {
  /**
   * The maximum number of peer messages that wait for an event loop. Further messages are dropped,
   * which is safe because the protocol resends them.
   */
  private static final int OFFERED_MAX = 16_384;

  /**
   * The queue limit of the workers. Above it, peers' acks and attestations are dropped, and the
   * peers repeat them. Bundles are still accepted, because the windows bound their number.
   */
  private static final int WORK_MAX = 8_192;

  private static final int WORKER_THREADS = 2;

  /**
   * The size of the signing pool. Full load needs about 30 signatures per second, and a remote
   * signer may take 0.1 s for each.
   */
  private static final int SIGNING_THREADS = 4;

  /**
   * The queue limit of the signing pool. Above it, acks are dropped, and later acks supersede them.
   * Attestations are still accepted, because the windows bound their number.
   */
  private static final int SIGNING_MAX = 1_024;

  private static final int IDLE_TICK_MILLIS_MAX = 1_000;

  private final ThreadWorkers workers = new ThreadWorkers("worker", WORKER_THREADS, WORK_MAX);
  private final ThreadWorkers signing = new ThreadWorkers("signer", SIGNING_THREADS, SIGNING_MAX);
  private final BridgeSigner key;
  private final SignatureScheme scheme;
  private final boolean isSigned;
  private final StreamMemory memory;
  private final PeerRouter router;
  private final PeerNetwork network;
  private final PeerTransport transport;

  /**
   * Wires the network, without starting it.
   *
   * @param remotes the remote RSMs for which there may be a replica
   */
  public ReplicaHost(
      Vertx vertx,
      PeerNetworkOptions options,
      SignatureScheme scheme,
      Set<RsmId> remotes,
      MemoryBudget budget,
      NetworkHooks hooks) {
    this.key = options.key();
    this.scheme = scheme;
    this.isSigned = options.protection().isSigned();
    this.memory = budget.streams(remotes.size());
    this.router = new PeerRouter(options.validators().rsm(), remotes);
    this.network = new PeerNetwork(vertx, options, hooks.listener(router), hooks::onPeerSocket);
    this.transport = hooks.transport(network);
    router.bind(network);
  }

  /** Returns the ports of one replica. Add it to the {@link #router} once it can take messages. */
  public ReplicaPorts ports(
      C3bParameters c3b,
      Journal journal,
      StreamObserver observer,
      DeliveryPort delivery,
      Runnable wakeReader) {
    // An idle loop's timer fires less often, but often enough to send heartbeats on time.
    int idleMillis = Math.min(IDLE_TICK_MILLIS_MAX, c3b.heartbeatMillis() / 3);
    LoopLimits limits =
        new LoopLimits(OFFERED_MAX, c3b.tickMillis(), Math.max(c3b.tickMillis(), idleMillis));
    boolean isInline = !isSigned && journal instanceof MemoryJournal;
    return new ReplicaPorts(
        name -> new ThreadLoop(name, limits),
        isInline ? InlineWorkers.INSTANCE : workers,
        isInline ? InlineWorkers.INSTANCE : signing,
        transport,
        journal,
        observer,
        delivery,
        isSigned ? key : new PlaceholderSigner(key.address()),
        isSigned ? scheme : PlaceholderSigner.UNVERIFIED_RECOVERY,
        wakeReader,
        memory);
  }

  /** Changes the remote RSMs for which there may be a replica. Signing may be slow. */
  public void serve(Set<RsmId> remotes, List<SigningDomain> signsFor) {
    memory.outgoing().divideAmong(remotes.size());
    memory.incoming().divideAmong(remotes.size());
    router.serve(remotes);
    network.signFor(signsFor);
  }

  public PeerRouter router() {
    return router;
  }

  public PeerNetwork network() {
    return network;
  }

  /** Returns the network as {@link NetworkHooks#transport} has wrapped it. */
  public PeerTransport transport() {
    return transport;
  }

  /** Checks the signer in the background, so that even an idle node notices an outage. */
  public void probeSigner() {
    signing.offer(key::probe);
  }

  /** Returns the number of tasks that wait for a worker. */
  public int queuedTasks() {
    return workers.queuedTasks() + signing.queuedTasks();
  }

  /** Stops the workers. Close the network first, and then the replicas. */
  @Override
  public void close() {
    signing.close();
    workers.close();
  }

  /**
   * Runs work on the calling thread. Without signatures and a disk, the work costs less than
   * handing it to another thread.
   */
  enum InlineWorkers implements Workers {
    INSTANCE;

    @Override
    public void post(Runnable work, Runnable failed) {
      ThreadWorkers.run(work, failed);
    }

    @Override
    public boolean offer(Runnable work, Runnable failed) {
      post(work, failed);
      return true;
    }
  }
}
