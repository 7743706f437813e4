package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.net.discovery.GrowthDetector;
import dev.mallard.picsou.internal.net.discovery.JitteredBackoff;
import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import io.vertx.core.Context;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Discovers peers through visits: short connections on which two nodes exchange the signed
 * validator addresses that they know ([EPOCH-6]). It visits a chain's bootstrap addresses while
 * none of that chain's peers is connected, or the address of one is unknown. It also visits
 * disconnected peers that are responsible for dialing this node, because they may not know this
 * node's current address. Confined to one event loop.
 */
public final class PeerDiscovery {
  private static final int PAUSE_MILLIS_MIN = 500;
  private static final int PAUSE_MILLIS_MAX = 60_000;

  /**
   * How long a peer must be disconnected before this node connects to it to exchange addresses. A
   * peer that merely restarted dials by itself within this time.
   */
  private static final long RECONNECT_GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final ReplicaId self;
  private final PeerTable peers;
  private final EndpointDialer dialer;
  private final Context context;

  /** The bootstrap addresses of each chain, with the Hello to send to them. */
  private final Map<RsmId, Bootstrap> bootstraps = new ConcurrentHashMap<>();

  private final Map<Endpoint, VisitBackoff> pauses = new HashMap<>();

  private final GrowthDetector connected =
      new GrowthDetector(RECONNECT_GRACE_NANOS, System.nanoTime());

  private record Bootstrap(List<Endpoint> endpoints, PeerMessage.Hello hello) {}

  /** The back-off between discovery connections to one address. */
  private static final class VisitBackoff {
    private final JitteredBackoff backoff =
        new JitteredBackoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX, new SplittableRandom());
    private boolean isVisiting;
    private long untilNanos = System.nanoTime();
  }

  public PeerDiscovery(ReplicaId self, PeerTable peers, EndpointDialer dialer, Context context) {
    this.self = self;
    this.peers = peers;
    this.dialer = dialer;
    this.context = context;
  }

  /** Sets the bootstrap addresses of a chain. May be called on any thread. */
  public void bootstrap(RsmId rsm, List<Endpoint> endpoints, PeerMessage.Hello hello) {
    bootstraps.put(rsm, new Bootstrap(List.copyOf(endpoints), hello));
  }

  /** Forgets the bootstrap addresses of a chain. May be called on any thread. */
  public void forget(RsmId rsm) {
    bootstraps.remove(rsm);
  }

  /** Opens the discovery connections that are due. May be called on any thread. */
  public void onSweep() {
    VertxInternals.runUnlessStopped(context, () -> startDueVisits());
  }

  private void startDueVisits() {
    Map<Endpoint, PeerMessage.Hello> due = new HashMap<>();
    bootstraps.forEach((rsm, bootstrap) -> {
      if (peers.needsDiscovery(rsm)) {
        bootstrap.endpoints().forEach(endpoint -> due.put(endpoint, bootstrap.hello()));
      }
    });
    long now = System.nanoTime();
    // While the number of connected peers is growing, this node's address is evidently known,
    // so there is no need to send it to the peers that are still disconnected.
    boolean isFound =
        connected.isGrowing(peers.all().stream().filter(KnownPeer::isConnected).count(), now);
    for (KnownPeer peer : peers.all()) {
      if (!isFound
          && peer.id().compareTo(self) < 0
          && peer.disconnectedNanos(now) > RECONNECT_GRACE_NANOS) {
        // If the peer advertises a bootstrap address, keep the bootstrap Hello, which any
        // validator accepts. A Hello addressed to this peer would fail if the address is false.
        peer.endpoint().ifPresent(endpoint -> due.putIfAbsent(endpoint, peer.hello()));
      }
    }
    pauses
        .entrySet()
        .removeIf(pause -> !due.containsKey(pause.getKey()) && !pause.getValue().isVisiting);
    due.forEach(this::visitIfDue);
  }

  private void visitIfDue(Endpoint endpoint, PeerMessage.Hello hello) {
    VisitBackoff pause = pauses.computeIfAbsent(endpoint, ignored -> new VisitBackoff());
    if (!pause.isVisiting && System.nanoTime() - pause.untilNanos >= 0) {
      pause.isVisiting = true;
      dialer.dial(
          new EndpointDialer.DialRequest(endpoint, Optional.empty(), hello),
          (error, ageNanos, isWrongPeer) -> {
            pause.isVisiting = false;
            pause.untilNanos =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause.backoff.nextMillis());
          });
    }
  }
}
