package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.certify.AttestationRoute.Stage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the recipients of a replica's attestations, and adds more on timeout ([CERT-4]).
 *
 * <p>Sending every attestation to every peer takes a quadratic number of messages. In a large
 * validator set, a replica therefore sends it to a few collectors, which assemble the certificate
 * and share it. This takes a linear number of messages, at the cost of a second network delay. If
 * no certificate arrives in time, the attestation goes to four more collectors, then to all
 * collectors, and finally to all peers, so liveness never depends on a collector. If the
 * certificate comes after a timeout and from none of the first collectors, those are suspected to
 * be faulty until they send a certificate or the epoch changes.
 *
 * <p>Collectors are always chosen from the start of the bundle's collector list. A suspected
 * collector still receives the attestation, and one more collector is added to make up for it.
 * Skipping it would be wrong: a certificate may need the attestation of every correct replica, so
 * replicas that suspect different peers must still reach a common collector.
 */
public final class Collectors {
  /**
   * The number of collectors that receive an attestation as soon as it is signed, not counting
   * peers that are suspected to be faulty or are disconnected.
   */
  public static final int FIRST_STAGE_SIZE = 2;

  /** The minimum timeout before an attestation is sent to more collectors. */
  public static final long TIMEOUT_MILLIS_MIN = 250;

  /** The number of further collectors that receive an attestation after the first timeout. */
  private static final int SECOND_STAGE_SIZE = 4;

  private static final long TIMEOUT_MILLIS_INITIAL = 400;

  /** The upper bound of the timeout, which otherwise follows the slowest recent delay. */
  private static final long TIMEOUT_MILLIS_MAX = 4_000;

  /**
   * The minimum wait before an attestation is sent to all peers, which takes a quadratic number of
   * messages.
   */
  private static final long ALL_PEERS_WAIT_MILLIS_MIN = 1_000;

  /** In a backlog, the factor by which the timeout grows once an attestation has been widened. */
  private static final int BACKLOG_BACKOFF = 4;

  private final ReplicaId self;
  private final Routing routing;

  /**
   * The collectors suspected to be faulty: in the current epoch, they failed to supply a bundle's
   * certificate in time, and have sent no certificate since.
   */
  private final Set<ReplicaId> suspects = new HashSet<>();

  private @Nullable CollectorOrder order;
  private long timeoutMillis = TIMEOUT_MILLIS_INITIAL;
  private long newestCertificate;
  private long certificateAtMillis = Long.MIN_VALUE;

  /** Attestations that were sent up to this time have been overtaken by a much younger one. */
  private long overtakenUpToMillis = Long.MIN_VALUE;

  Collectors(ReplicaId self, Routing routing, StakeTable table) {
    this.self = self;
    this.routing = routing;
    onEpoch(table);
  }

  /**
   * Chooses collectors from the given validator set from now on, and forgets which collectors were
   * suspected to be faulty.
   */
  void onEpoch(StakeTable table) {
    order =
        table.size() > routing.allToAllMax() ? new CollectorOrder(table, routing.quantum()) : null;
    suspects.clear();
  }

  /** Returns whether the current validator set is large enough to use collectors. */
  boolean isInUse() {
    return order != null;
  }

  AttestationRoute newRoute(long sequence) {
    return new AttestationRoute(order == null ? List.of() : order.of(sequence));
  }

  boolean isConnectedPeer(ReplicaId peer) {
    return !peer.equals(self) && routing.isConnected().test(peer);
  }

  /**
   * Chooses the first collectors to which this replica sends a newly signed attestation, and
   * records the choice in {@code route}. Returns the chosen collectors, except this replica and
   * disconnected peers.
   */
  List<ReplicaId> start(AttestationRoute route, long nowMillis) {
    route.sentAtMillis = nowMillis;
    List<ReplicaId> added = extend(route, Stage.FIRST, FIRST_STAGE_SIZE, nowMillis);
    route.firstStageCount = route.coveredCount;
    return added;
  }

  /**
   * Returns the additional recipients of this replica's attestation if an uncertified bundle has
   * timed out, and records them in {@code route}. The result is usually empty.
   */
  List<ReplicaId> widen(
      AttestationRoute route, long sequence, long nowMillis, Supplier<Stream<ReplicaId>> peers) {
    long wait =
        route.stage == Stage.ALL_COLLECTORS
            ? Math.max(ALL_PEERS_WAIT_MILLIS_MIN, 2 * timeoutMillis)
            : timeoutMillis;
    // If earlier bundles were certified recently and no later one has been, the collectors are
    // probably just busy. Sending this attestation to more peers would add to the load.
    boolean isQueued = sequence > newestCertificate && nowMillis < certificateAtMillis + wait;
    if (isQueued || nowMillis < route.widenedAtMillis + wait) {
      return List.of();
    }
    return switch (route.stage) {
      case UNSENT, EVERYBODY -> List.of();
      case FIRST -> extend(route, Stage.SECOND, SECOND_STAGE_SIZE, nowMillis);
      case SECOND -> extend(route, Stage.ALL_COLLECTORS, route.collectors.size(), nowMillis);
      case ALL_COLLECTORS -> {
        route.stage = Stage.EVERYBODY;
        yield peers.get().filter(this::isConnectedPeer).toList();
      }
    };
  }

  /**
   * Returns whether a backlog explains why a bundle has no certificate yet ([FLOW-4]). Busy
   * collectors finish in any order, so every certificate restarts the wait, unless its bundle is
   * much younger. Bundles then time out one after the other, and the oldest within the maximum
   * timeout.
   *
   * @param rank the number of earlier bundles that lack a certificate
   */
  boolean isQueuedInBacklog(AttestationRoute route, int rank, long nowMillis) {
    long wait = route.stage == Stage.FIRST ? timeoutMillis : BACKLOG_BACKOFF * timeoutMillis;
    long silentMillis = nowMillis - Math.max(route.widenedAtMillis, certificateAtMillis);
    return route.widenedAtMillis > overtakenUpToMillis
        && silentMillis < (rank + 1) * wait
        && (rank > 0 || nowMillis - route.widenedAtMillis < TIMEOUT_MILLIS_MAX);
  }

  private List<ReplicaId> extend(
      AttestationRoute route, Stage next, int unsuspected, long nowMillis) {
    int from = route.coveredCount;
    int left = unsuspected;
    while (left > 0 && route.coveredCount < route.collectors.size()) {
      ReplicaId collector = route.collectors.get(route.coveredCount++);
      if (collector.equals(self) || (isConnectedPeer(collector) && !suspects.contains(collector))) {
        left--;
      }
    }
    route.stage = next;
    route.widenedAtMillis = nowMillis;
    return route.collectors.subList(from, route.coveredCount).stream()
        .filter(this::isConnectedPeer)
        .toList();
  }

  /**
   * Stops treating a peer as a possibly faulty collector. Called when the peer sends a valid
   * certificate, even one that this replica already has.
   */
  void clearSuspicion(ReplicaId peer) {
    suspects.remove(peer);
  }

  /**
   * Records that this replica has obtained a bundle's first certificate. If {@code from} is one of
   * the collectors that were sent the attestation first, adapts the timeout to the measured delay.
   * Otherwise, if the bundle had timed out, marks those collectors as possibly faulty.
   */
  void onCertificate(AttestationRoute route, long sequence, ReplicaId from, long nowMillis) {
    newestCertificate = Math.max(newestCertificate, sequence);
    certificateAtMillis = nowMillis;
    List<ReplicaId> first = route.collectors.subList(0, route.firstStageCount);
    if (first.contains(from)) {
      // The new timeout is 1.5 times the delay from attestation to certificate, but it shrinks by
      // at most 1/16 per bundle.
      long measured = (nowMillis - route.sentAtMillis) * 3 / 2;
      timeoutMillis =
          Math.clamp(
              Math.max(measured, timeoutMillis * 15 / 16), TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX);
      overtakenUpToMillis =
          Math.max(overtakenUpToMillis, route.sentAtMillis - Math.max(measured, timeoutMillis));
    } else if (route.stage != Stage.FIRST) {
      suspects.addAll(first);
    }
  }
}
