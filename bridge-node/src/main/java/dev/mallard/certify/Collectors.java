package dev.mallard.certify;

import dev.mallard.certify.AttestationRoute.Stage;
import dev.mallard.certify.Routing.Link;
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
 * collectors, and finally to all peers, so liveness never depends on a collector. Collectors that
 * let a bundle time out are suspected until they send a certificate.
 *
 * <p>The collectors that receive an attestation are always a prefix of the bundle's collector
 * order. Suspicion lengthens the prefix but removes no collector from it: a certificate may need
 * every correct replica, so replicas that suspect different peers must still reach a common
 * collector.
 */
public final class Collectors {
  /** The number of unsuspected collectors that receive an attestation immediately. */
  public static final int FIRST_STAGE_SIZE = 2;

  /** The minimum timeout before an attestation is sent to more collectors. */
  public static final long TIMEOUT_MILLIS_MIN = 250;

  private static final int SECOND_STAGE_SIZE = 4;
  private static final long TIMEOUT_MILLIS_INITIAL = 400;
  private static final long TIMEOUT_MILLIS_MAX = 4_000;

  /**
   * The minimum wait before an attestation is sent to all peers, which takes a quadratic number of
   * messages.
   */
  private static final long ALL_PEERS_WAIT_MILLIS_MIN = 1_000;

  private final ReplicaId self;
  private final Routing routing;

  /**
   * The collectors that let a bundle time out in the current epoch, and have sent no certificate
   * since.
   */
  private final Set<ReplicaId> suspects = new HashSet<>();

  private @Nullable CollectorOrder order;
  private long timeoutMillis = TIMEOUT_MILLIS_INITIAL;
  private long newestCertificate;
  private long certificateAtMillis = Long.MIN_VALUE;

  Collectors(ReplicaId self, Routing routing, StakeTable table) {
    this.self = self;
    this.routing = routing;
    onEpoch(table);
  }

  /** Switches to the validator set of the next bundles, and clears all suspicions. */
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

  boolean isCollecting(ReplicaId peer) {
    return !peer.equals(self) && routing.links().apply(peer) == Link.COLLECTING;
  }

  boolean isDirect(ReplicaId peer) {
    return routing.links().apply(peer) == Link.DIRECT;
  }

  /**
   * Returns the collectors that receive this replica's attestation as soon as it is signed, and
   * records them in {@code route}.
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
    // While certificates arrive in order, this bundle is merely queued, and more messages would
    // delay it further.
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
        yield peers.get().filter(this::isCollecting).toList();
      }
    };
  }

  private List<ReplicaId> extend(
      AttestationRoute route, Stage next, int unsuspected, long nowMillis) {
    int from = route.coveredCount;
    int left = unsuspected;
    while (left > 0 && route.coveredCount < route.collectors.size()) {
      ReplicaId collector = route.collectors.get(route.coveredCount++);
      if (collector.equals(self) || (isCollecting(collector) && !suspects.contains(collector))) {
        left--;
      }
    }
    route.stage = next;
    route.widenedAtMillis = nowMillis;
    return route.collectors.subList(from, route.coveredCount).stream()
        .filter(this::isCollecting)
        .toList();
  }

  /** Clears any suspicion of a peer that has sent a certificate, even a redundant one. */
  void clearSuspicion(ReplicaId peer) {
    suspects.remove(peer);
  }

  /**
   * Records a bundle's first certificate, from a peer or from this replica. Adapts the timeout if
   * one of the collectors that were asked first supplied it; otherwise suspects those collectors if
   * they timed out.
   */
  void onCertificate(AttestationRoute route, long sequence, ReplicaId from, long nowMillis) {
    newestCertificate = Math.max(newestCertificate, sequence);
    certificateAtMillis = nowMillis;
    List<ReplicaId> first = route.collectors.subList(0, route.firstStageCount);
    if (first.contains(from)) {
      // The timeout rises immediately to 1.5 times a measured delay, and decays by a sixteenth with
      // each faster bundle.
      long measured = (nowMillis - route.sentAtMillis) * 3 / 2;
      timeoutMillis =
          Math.clamp(
              Math.max(measured, timeoutMillis * 15 / 16), TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX);
    } else if (route.stage != Stage.FIRST) {
      suspects.addAll(first);
    }
  }
}
