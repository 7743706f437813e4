package dev.mallard.net;

import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.wire.PeerMessage;
import io.vertx.core.Context;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Discovers peers through visits: short connections on which two nodes exchange their contacts
 * ([EPOCH-6]). It visits a chain's bootstrap addresses until that chain's validators are found. It
 * also visits peers that should dial this node and do not, because they may not know its current
 * address. Confined to one event loop.
 */
final class PeerVisits {
  private static final int PAUSE_MILLIS_MIN = 500;
  private static final int PAUSE_MILLIS_MAX = 60_000;

  /**
   * How long a peer must be disconnected before it is visited. A peer that merely restarted dials
   * by itself within this time.
   */
  private static final long AWAY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final ReplicaId self;
  private final PeerTable peers;
  private final PeerCaller caller;
  private final Context context;

  /** The bootstrap addresses of each chain, with the Hello to send to them. */
  private final Map<RsmId, Begin> begins = new ConcurrentHashMap<>();

  private final Map<Endpoint, Pause> pauses = new HashMap<>();

  private final Growth connected = new Growth(AWAY_NANOS, System.nanoTime());

  private record Begin(List<Endpoint> endpoints, PeerMessage.Hello hello) {}

  /** The back-off between visits to one address. */
  private static final class Pause {
    private final Backoff backoff =
        new Backoff(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX, new SplittableRandom());
    private boolean isVisiting;
    private long untilNanos = System.nanoTime();
  }

  PeerVisits(ReplicaId self, PeerTable peers, PeerCaller caller, Context context) {
    this.self = self;
    this.peers = peers;
    this.caller = caller;
    this.context = context;
  }

  /** Sets the bootstrap addresses of a chain. May be called on any thread. */
  void begin(RsmId rsm, List<Endpoint> endpoints, PeerMessage.Hello hello) {
    begins.put(rsm, new Begin(List.copyOf(endpoints), hello));
  }

  /** Starts the visits that are due. May be called on any thread. */
  void onSweep() {
    context.runOnContext(ignored -> look());
  }

  private void look() {
    Map<Endpoint, PeerMessage.Hello> due = new HashMap<>();
    begins.forEach((rsm, begin) -> {
      if (peers.isSought(rsm)) {
        begin.endpoints().forEach(endpoint -> due.put(endpoint, begin.hello()));
      }
    });
    long now = System.nanoTime();
    // While the number of connected peers keeps growing, the network evidently knows this node's
    // address.
    boolean isFound =
        connected.isGrowing(peers.all().stream().filter(PeerLink::isConnected).count(), now);
    for (PeerLink link : peers.all()) {
      if (!isFound && link.id().compareTo(self) < 0 && link.awayNanos(now) > AWAY_NANOS) {
        // A bootstrap address keeps its Hello to any validator, even if this peer claims the same
        // address.
        link.endpoint().ifPresent(endpoint -> due.putIfAbsent(endpoint, link.hello()));
      }
    }
    pauses
        .entrySet()
        .removeIf(pause -> !due.containsKey(pause.getKey()) && !pause.getValue().isVisiting);
    due.forEach(this::visitIfDue);
  }

  private void visitIfDue(Endpoint endpoint, PeerMessage.Hello hello) {
    Pause pause = pauses.computeIfAbsent(endpoint, ignored -> new Pause());
    if (!pause.isVisiting && System.nanoTime() - pause.untilNanos >= 0) {
      pause.isVisiting = true;
      caller.call(
          new PeerCaller.Call(endpoint, Optional.empty(), hello),
          (error, ageNanos, isSomebodyElse) -> {
            pause.isVisiting = false;
            pause.untilNanos =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause.backoff.nextMillis());
          });
    }
  }
}
