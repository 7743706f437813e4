package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.EtcdMembers;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.sharing.SharingProto;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerPruner;
import dev.mallard.chain.spi.IncomingStream;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.internal.Backoff;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the bridge's background tasks for an etcd cluster, which has no contracts to perform them:
 * sending the changes of shared keys, starting epochs and pruning the ledger. Each of the cluster's
 * bridge nodes runs an instance. The instance that holds an etcd lease is the leader and does the
 * work, while the others wait for the lease to expire. The election only avoids duplicate work: two
 * simultaneous leaders are safe.
 */
public final class Clerk implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Clerk.class);
  private static final long LEASE_SECONDS = 3;
  private static final Duration ROUND_INTERVAL = Duration.ofMillis(500);

  /**
   * The cluster's membership and the sharing status are polled once in this many iterations of the
   * background loop.
   */
  private static final int POLL_EVERY_ROUNDS = 4;

  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final Duration BACKOFF_MAX = Duration.ofSeconds(4);

  private final EtcdLedger ledger;
  private final LedgerDesk ledgerClient;
  private final BridgeAddress key;
  private final Endpoint endpoint;
  private final EtcdMembers members;
  private final CopySpaceReclaimer space;
  private final Thread thread = Thread.ofPlatform().name("clerk").daemon().unstarted(this::run);
  private final Map<RsmId, Thread> captures = new ConcurrentHashMap<>();
  private final Map<Thread, String> failures = new ConcurrentHashMap<>();
  private final Map<RsmId, NodeReporter> reporters = new HashMap<>();
  private Optional<Function<RsmId, Optional<IncomingStream>>> streams = Optional.empty();
  private LedgerPruner pruner;
  private boolean isRegistered;
  private boolean isVersionChecked;
  private long lease;
  private long rounds;
  private volatile boolean isClosed;
  private volatile List<SharingStatus> statuses = List.of();

  /**
   * Creates an instance for the node with the given bridge key and advertised endpoint. It does
   * nothing until started.
   */
  public Clerk(EtcdLedger ledger, LedgerDesk ledgerClient, BridgeAddress key, Endpoint endpoint) {
    this.ledger = ledger;
    this.ledgerClient = ledgerClient;
    this.key = key;
    this.endpoint = endpoint;
    this.members = new EtcdMembers(ledger, ledgerClient);
    this.space = new CopySpaceReclaimer(ledger);
    this.pruner = new LedgerPruner(ledgerClient);
  }

  /**
   * Supplies the state of the incoming streams, so that this node can report its unapplied bundles
   * to {@code mallard mirror promote} before a failover. Call it before {@link #start}.
   */
  public void observe(Function<RsmId, Optional<IncomingStream>> incoming) {
    streams = Optional.of(incoming);
  }

  /**
   * Starts the background thread, which retries after every failure until this instance is closed.
   */
  public void start() {
    thread.start();
  }

  /**
   * Returns the key-sharing status for each connected chain for which sharing rules were ever
   * declared. The result may be a few seconds old.
   */
  public List<SharingStatus> statuses() {
    return statuses;
  }

  /**
   * Returns the error message of a background task whose last attempt failed, or empty if no task
   * is failing.
   */
  public Optional<String> failure() {
    return failures.values().stream().sorted().findFirst();
  }

  private void run() {
    repeat(this::round, () -> !isClosed);
    resign();
  }

  private Duration round() throws IOException {
    boolean isPollRound = rounds % POLL_EVERY_ROUNDS == 0;
    if (isPollRound) { // Space is reclaimed first, because a full cluster rejects all writes.
      statuses = readStatuses();
      warnOfVersion();
      if (needsSpace()) {
        space.maintain();
      }
    }
    if (!isRegistered || (isPollRound && !members.isRegistered(key))) {
      members.register(key, endpoint);
      isRegistered = true;
    }
    rounds++;
    report();
    if (holdLease()) {
      statuses.stream()
          .map(SharingStatus::other)
          .filter(other -> !captures.containsKey(other))
          .forEach(this::startCapture);
      pruner.prune();
      if (isPollRound) {
        members.follow();
      }
    }
    return ROUND_INTERVAL;
  }

  /**
   * Returns whether this node must reclaim storage itself: the cluster is a mirror's standby, or
   * has become the primary and still has keys to attach to their leases.
   */
  private boolean needsSpace() throws IOException {
    for (SharingStatus status : statuses) {
      if (status.rules().isCopy()
          || Leases.hasNotes(new Sharing(ledger, ledgerClient, status.other()))) {
        return true;
      }
    }
    return false;
  }

  private void warnOfVersion() throws IOException {
    if (!isVersionChecked && statuses.stream().anyMatch(status -> status.rules().isSending())) {
      ledger.member().status().versionWarning().ifPresent(LOG::warn);
      isVersionChecked = true;
    }
  }

  private void report() throws IOException {
    for (SharingStatus status : statuses) {
      if (status.rules().isCopy() && streams.isPresent()) {
        reporters
            .computeIfAbsent(
                status.other(),
                other -> new NodeReporter(new Sharing(ledger, ledgerClient, other), key))
            .round(streams.get());
      }
    }
  }

  private List<SharingStatus> readStatuses() throws IOException {
    List<SharingStatus> all = new ArrayList<>();
    for (Sharing sharing : Sharing.all(ledger, ledgerClient)) {
      all.add(SharingStatus.of(sharing, 1));
    }
    return all.stream().filter(status -> !status.rules().equals(Rules.NONE)).toList();
  }

  /**
   * Returns the etcd key that the bridge nodes use to elect a leader. It is attached to the
   * leader's lease.
   */
  static Key leaderKey(EtcdLedger ledger) {
    return ledger.prefix().plus("clerk");
  }

  /**
   * Renews this node's leadership lease, or tries to become the leader if no node is. Returns
   * whether this node is the leader.
   */
  private boolean holdLease() throws IOException {
    EtcdClient etcd = ledger.member();
    if (lease != 0 && !etcd.keepAlive(lease)) {
      resign();
    }
    Key leaderKey = leaderKey(ledger);
    if (lease == 0 && etcd.get(leaderKey).isEmpty()) {
      long granted = etcd.grant(0, LEASE_SECONDS);
      if (etcd.commit(
              new Transaction()
                  .ifUnchanged(leaderKey, 0)
                  .put(leaderKey, Key.of(endpoint.toString()).toBytes(), granted))
          .isPresent()) {
        LOG.info("chain {}: this node is now the leader (lease holder)", ledgerClient.rsm());
        lease = granted;
      }
    }
    return lease != 0;
  }

  private void resign() {
    lease = 0;
    pruner = new LedgerPruner(ledgerClient);
    List<Thread> running = List.copyOf(captures.values());
    captures.clear();
    running.forEach(Thread::interrupt);
  }

  private void startCapture(RsmId other) {
    Thread capturing =
        Thread.ofPlatform()
            .name("capture-" + other)
            .daemon()
            .unstarted(() -> {
              try (ChangeCapture capture =
                  new ChangeCapture(new Sharing(ledger, ledgerClient, other))) {
                repeat(
                    () -> capture(capture),
                    () -> Thread.currentThread().equals(captures.get(other)));
              }
            });
    captures.put(other, capturing);
    capturing.start();
  }

  private Duration capture(ChangeCapture capture) throws IOException {
    long begin = System.nanoTime();
    return switch (capture.step()) {
      case MORE -> capture.fillDelay().minusNanos(System.nanoTime() - begin);
      case HELD_UP -> RETRY_DELAY;
      case NOT_AGREED -> ROUND_INTERVAL;
      case ALL_SENT -> {
        failures.remove(Thread.currentThread());
        capture.awaitChange();
        yield capture.batchInterval().minusNanos(System.nanoTime() - begin);
      }
    };
  }

  private interface RepeatedTask {
    /** Runs one iteration, and returns the delay before the next. */
    Duration run() throws IOException;
  }

  private void repeat(RepeatedTask task, BooleanSupplier isRunning) {
    long backoffNanos = RETRY_DELAY.toNanos();
    while (isRunning.getAsBoolean()) {
      try {
        LockSupport.parkNanos(task.run().toNanos());
        failures.remove(Thread.currentThread());
        backoffNanos = RETRY_DELAY.toNanos();
      } catch (IOException | RuntimeException e) {
        LOG.debug("etcd sync failed; retrying", e); // The health check reports the error.
        failures.put(
            Thread.currentThread(),
            e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString());
        LockSupport.parkNanos(backoffNanos);
        backoffNanos = Backoff.next(backoffNanos, BACKOFF_MAX.toNanos());
      }
    }
    failures.remove(Thread.currentThread());
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }

  /**
   * Reports which bundles this node holds, so that {@code mallard mirror promote} can check that a
   * failover loses no change. For a while after that command has asked, it writes a report to etcd
   * in every iteration of the background loop; {@link NodeReports} reads them. Not thread-safe.
   */
  static final class NodeReporter {
    private static final Duration REPORTING_TIME = QuietCheck.TIMEOUT.plus(QuietCheck.GRACE);

    private final Sharing copy;
    private final BridgeAddress node;
    private long probeRevision;
    private long probeNanos;

    NodeReporter(Sharing copy, BridgeAddress node) {
      this.copy = copy;
      this.node = node;
    }

    void round(Function<RsmId, Optional<IncomingStream>> streams) throws IOException {
      EtcdClient.Reading probe = copy.etcd().read(copy.probeKey());
      if (probe.revisionOf(copy.probeKey()) != probeRevision) {
        probeRevision = probe.revisionOf(copy.probeKey());
        probeNanos = System.nanoTime();
      }
      boolean isAsked =
          probeRevision != 0 && System.nanoTime() - probeNanos < REPORTING_TIME.toNanos();
      Optional<IncomingStream> stream = isAsked ? streams.apply(copy.other()) : Optional.empty();
      if (stream.isPresent()) {
        SharingProto.NodeReport.Builder report =
            SharingProto.NodeReport.newBuilder()
                .setRevision(probe.revision())
                .setHeld(stream.get().held())
                .setAnnounced(stream.get().announced())
                .setIsSourceConnected(stream.get().isSourceConnected());
        copy.etcd()
            .commit(new Transaction().put(NodeReports.key(copy, node), Protos.bytes(report)));
      }
    }
  }
}
