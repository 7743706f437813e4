package dev.mallard.certify;

import dev.mallard.certify.Route.Stage;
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
 * Chooses the recipients of a replica's attestations, and widens them on timeout ([CERT-4]).
 *
 * <p>Recipients are always a prefix of the bundle's collectors. Suspicion lengthens the prefix and
 * removes nobody from it: a certificate may need every correct replica, so replicas that suspect
 * different peers must still meet at one collector.
 */
public final class Collectors {
  /** Unsuspected collectors that get an attestation at once. */
  public static final int FIRST = 2;

  /** The shortest wait before more are asked. */
  public static final long TIMEOUT_MILLIS_MIN = 250;

  private static final int SECOND = 4;
  private static final long TIMEOUT_MILLIS_INITIAL = 400;
  private static final long TIMEOUT_MILLIS_MAX = 4_000;

  /** The last stage is quadratic, so it waits at least this long. */
  private static final long EVERYBODY_MILLIS_MIN = 1_000;

  private final ReplicaId self;
  private final Routing routing;

  /** Of the epoch of {@link #order}: who let a bundle time out, and sent no certificate since. */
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

  /** The next bundles are of this validator set. */
  void onEpoch(StakeTable table) {
    order =
        table.size() > routing.allToAllMax() ? new CollectorOrder(table, routing.quantum()) : null;
    suspects.clear();
  }

  /** Whether the present validator set is large enough for collectors. */
  boolean isInUse() {
    return order != null;
  }

  Route newRoute(long sequence) {
    return new Route(order == null ? List.of() : order.of(sequence));
  }

  boolean isCollecting(ReplicaId peer) {
    return !peer.equals(self) && routing.links().apply(peer) == Link.COLLECTING;
  }

  boolean isDirect(ReplicaId peer) {
    return routing.links().apply(peer) == Link.DIRECT;
  }

  /** The collectors that get the own attestation as soon as it is signed. */
  List<ReplicaId> start(Route route, long nowMillis) {
    route.sentAtMillis = nowMillis;
    List<ReplicaId> added = extend(route, Stage.FIRST, FIRST, nowMillis);
    route.first = route.asked;
    return added;
  }

  /** Who else gets the own attestation of a bundle without a certificate now; mostly nobody. */
  List<ReplicaId> widen(
      Route route, long sequence, long nowMillis, Supplier<Stream<ReplicaId>> peers) {
    long wait =
        route.stage == Stage.ALL_COLLECTORS
            ? Math.max(EVERYBODY_MILLIS_MIN, 2 * timeoutMillis)
            : timeoutMillis;
    // While certificates arrive in order the bundle is only queued; more messages would slow it.
    boolean isQueued = sequence > newestCertificate && nowMillis < certificateAtMillis + wait;
    if (isQueued || nowMillis < route.widenedAtMillis + wait) {
      return List.of();
    }
    return switch (route.stage) {
      case UNSENT, EVERYBODY -> List.of();
      case FIRST -> extend(route, Stage.SECOND, SECOND, nowMillis);
      case SECOND -> extend(route, Stage.ALL_COLLECTORS, route.collectors.size(), nowMillis);
      case ALL_COLLECTORS -> {
        route.stage = Stage.EVERYBODY;
        yield peers.get().filter(this::isCollecting).toList();
      }
    };
  }

  private List<ReplicaId> extend(Route route, Stage next, int unsuspected, long nowMillis) {
    int from = route.asked;
    int left = unsuspected;
    while (left > 0 && route.asked < route.collectors.size()) {
      ReplicaId collector = route.collectors.get(route.asked++);
      if (collector.equals(self) || (isCollecting(collector) && !suspects.contains(collector))) {
        left--;
      }
    }
    route.stage = next;
    route.widenedAtMillis = nowMillis;
    return route.collectors.subList(from, route.asked).stream().filter(this::isCollecting).toList();
  }

  /** A peer sent a certificate, needed or not. */
  void onHeard(ReplicaId peer) {
    suspects.remove(peer);
  }

  /** A bundle has its first certificate, from a peer or from this replica. */
  void onCertificate(Route route, long sequence, ReplicaId from, long nowMillis) {
    newestCertificate = Math.max(newestCertificate, sequence);
    certificateAtMillis = nowMillis;
    List<ReplicaId> first = route.collectors.subList(0, route.first);
    if (first.contains(from)) {
      // Rises at once to 1.5 times a delay, and falls by a sixteenth with each quicker bundle.
      long measured = (nowMillis - route.sentAtMillis) * 3 / 2;
      timeoutMillis =
          Math.clamp(
              Math.max(measured, timeoutMillis * 15 / 16), TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX);
    } else if (route.stage != Stage.FIRST) {
      suspects.addAll(first);
    }
  }
}
