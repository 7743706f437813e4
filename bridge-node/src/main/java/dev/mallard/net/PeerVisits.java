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
 * Goes to where peers may be, to hear and tell where all are ([EPOCH-6]): to the addresses that a
 * node begins with, as long as it has not found the validators of a chain; and to those who should
 * call this node and don't, for they may not know where it is now. Runs on one event loop.
 */
final class PeerVisits {
  private static final int PAUSE_MILLIS_MIN = 500;
  private static final int PAUSE_MILLIS_MAX = 60_000;

  /** A peer that was only restarted calls by itself within this time. */
  private static final long AWAY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final ReplicaId self;
  private final PeerTable peers;
  private final PeerCaller caller;
  private final Context context;

  /** Where a chain's validators may be, and what is said to whoever is there. */
  private final Map<RsmId, Begin> begins = new ConcurrentHashMap<>();

  private final Map<Endpoint, Pause> pauses = new HashMap<>();

  private final Growth connected = new Growth(AWAY_NANOS, System.nanoTime());

  private record Begin(List<Endpoint> endpoints, PeerMessage.Hello hello) {}

  /** Between two visits of one address. */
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

  /** Some of a chain's validators may be there. Any thread. */
  void begin(RsmId rsm, List<Endpoint> endpoints, PeerMessage.Hello hello) {
    begins.put(rsm, new Begin(List.copyOf(endpoints), hello));
  }

  /** Looks who should be visited now. Any thread. */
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
    // While more and more peers connect, the network knows where this node is.
    boolean isFound =
        connected.isGrowing(peers.all().stream().filter(PeerLink::isConnected).count(), now);
    for (PeerLink link : peers.all()) {
      if (!isFound && link.id().compareTo(self) < 0 && link.awayNanos(now) > AWAY_NANOS) {
        // Whoever is at an address of the above is asked, though somebody else may claim it.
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
