package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.EtcdMembers;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerPruner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the tasks that contracts perform on other chains and etcd cannot: it sends changes,
 * starts epochs and prunes the ledger. Every node beside etcd runs an instance. The instance that
 * holds an etcd lease is the leader and does the work, while the others wait for the lease to
 * expire. The election only avoids duplicate work: two simultaneous leaders are safe.
 */
public final class Clerk implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Clerk.class);
  private static final long LEASE_SECONDS = 3;
  private static final Duration ROUND = Duration.ofMillis(500);

  /** Membership and status are polled once in this many rounds. */
  private static final int SLOW_ROUNDS = 4;

  private static final Duration HELD_UP = Duration.ofMillis(100);
  private static final Duration BACKOFF_MAX = Duration.ofSeconds(4);

  private final EtcdLedger ledger;
  private final LedgerDesk desk;
  private final BridgeAddress key;
  private final Endpoint endpoint;
  private final EtcdMembers members;
  private final CopySpace space;
  private final Thread thread = Thread.ofPlatform().name("clerk").daemon().unstarted(this::run);
  private final Map<RsmId, Thread> captures = new ConcurrentHashMap<>();
  private final Map<Thread, String> failures = new ConcurrentHashMap<>();
  private LedgerPruner pruner;
  private boolean isRegistered;
  private long lease;
  private long rounds;
  private volatile boolean isClosed;
  private volatile List<SharingStatus> statuses = List.of();

  /**
   * Creates an instance for the node with the given bridge key and advertised endpoint. It does
   * nothing until started.
   */
  public Clerk(EtcdLedger ledger, LedgerDesk desk, BridgeAddress key, Endpoint endpoint) {
    this.ledger = ledger;
    this.desk = desk;
    this.key = key;
    this.endpoint = endpoint;
    this.members = new EtcdMembers(ledger, desk);
    this.space = new CopySpace(ledger.member());
    this.pruner = new LedgerPruner(desk);
  }

  /**
   * Starts the background thread, which retries after every failure until this instance is closed.
   */
  public void start() {
    thread.start();
  }

  /**
   * Returns the status of each chain for which rules were ever declared. The result may be a few
   * seconds old.
   */
  public List<SharingStatus> statuses() {
    return statuses;
  }

  /** Returns an error that currently blocks this instance's work, if there is one. */
  public Optional<String> failure() {
    return failures.values().stream().sorted().findFirst();
  }

  private void run() {
    repeat(this::round, () -> !isClosed);
    resign();
  }

  private Duration round() throws IOException {
    boolean isSlow = rounds % SLOW_ROUNDS == 0;
    if (isSlow) { // This comes first, because a full cluster rejects the writes below.
      statuses = readStatuses();
      if (statuses.stream().anyMatch(status -> status.rules().isCopy())) {
        space.reclaim(0);
      }
    }
    if (!isRegistered || (isSlow && !members.isRegistered(key))) {
      members.register(key, endpoint);
      isRegistered = true;
    }
    rounds++;
    if (holdLease()) {
      statuses.stream()
          .map(SharingStatus::other)
          .filter(other -> !captures.containsKey(other))
          .forEach(this::startCapture);
      pruner.prune();
      if (isSlow) {
        members.follow();
      }
    }
    return ROUND;
  }

  private List<SharingStatus> readStatuses() throws IOException {
    List<SharingStatus> all = new ArrayList<>();
    for (Sharing sharing : Sharing.all(ledger, desk)) {
      all.add(SharingStatus.of(sharing, 1));
    }
    return all.stream().filter(status -> !status.rules().equals(Rules.NONE)).toList();
  }

  /** Returns the key that the current leader holds with its lease. */
  static Key office(EtcdLedger ledger) {
    return ledger.prefix().plus("clerk");
  }

  /**
   * Renews the lease, or acquires it if no node holds it. Returns whether this node is the leader.
   */
  private boolean holdLease() throws IOException {
    EtcdClient etcd = ledger.member();
    if (lease != 0 && !etcd.keepAlive(lease)) {
      resign();
    }
    Key office = office(ledger);
    if (lease == 0 && etcd.get(office).isEmpty()) {
      long granted = etcd.grant(0, LEASE_SECONDS);
      if (etcd.commit(
              new Transaction()
                  .ifUnchanged(office, 0)
                  .put(office, Key.of(endpoint.toString()).toBytes(), granted))
          .isPresent()) {
        LOG.info("chain {}: this node is now the leader (lease holder)", desk.rsm());
        lease = granted;
      }
    }
    return lease != 0;
  }

  private void resign() {
    lease = 0;
    pruner = new LedgerPruner(desk);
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
              try (Capture capture = new Capture(new Sharing(ledger, desk, other))) {
                repeat(
                    () -> capture(capture),
                    () -> Thread.currentThread().equals(captures.get(other)));
              }
            });
    captures.put(other, capturing);
    capturing.start();
  }

  private Duration capture(Capture capture) throws IOException {
    long begin = System.nanoTime();
    return switch (capture.step()) {
      case MORE -> Duration.ZERO;
      case HELD_UP -> HELD_UP;
      case NOT_AGREED -> ROUND;
      case ALL_SENT -> {
        failures.remove(Thread.currentThread());
        capture.awaitChange();
        yield capture.gathering().minusNanos(System.nanoTime() - begin);
      }
    };
  }

  private interface Chore {
    /** Runs one iteration, and returns the delay before the next. */
    Duration run() throws IOException;
  }

  private void repeat(Chore chore, BooleanSupplier isWanted) {
    long backoffNanos = HELD_UP.toNanos();
    while (isWanted.getAsBoolean()) {
      try {
        LockSupport.parkNanos(chore.run().toNanos());
        failures.remove(Thread.currentThread());
        backoffNanos = HELD_UP.toNanos();
      } catch (IOException | RuntimeException e) {
        LOG.debug("the leader retries", e); // The health check reports the error.
        failures.put(
            Thread.currentThread(),
            e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString());
        LockSupport.parkNanos(backoffNanos);
        backoffNanos = Math.min(2 * backoffNanos, BACKOFF_MAX.toNanos());
      }
    }
    failures.remove(Thread.currentThread());
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }
}
