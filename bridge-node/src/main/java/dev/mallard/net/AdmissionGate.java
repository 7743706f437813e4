package dev.mallard.net;

import dev.mallard.limit.BoundedMap;
import dev.mallard.limit.TokenBucket;
import dev.mallard.stake.ReplicaId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Admission control for inbound connections, which cost memory and CPU before they are
 * authenticated. New connections are rate limited, and share a fixed number of handshake slots.
 * When all slots are taken, the gate closes the oldest connection from the address that holds the
 * most slots, so idle connections cannot lock peers out. For that purpose all addresses without a
 * known peer count as one address. Thread-safe.
 */
final class AdmissionGate {
  /** The maximum number of unknown addresses that have their own rate limiter. */
  private static final int STRANGERS_MAX = 4096;

  /** One unknown address may use the rate of all unknown addresses divided by this number. */
  private static final int STRANGERS_SHARES = 10;

  /**
   * A source of connections: either one address of a known peer, or all unknown addresses together.
   */
  private static final class Origin {
    private int visitors;

    /**
     * The time from which one connection from this address is admitted even if the shared rate is
     * used up.
     */
    private long turnNanos;

    Origin(long turnNanos) {
      this.turnNanos = turnNanos;
    }
  }

  private final NetLimits.Admission limits;

  /**
   * The connections that are still in their handshake, oldest first. Each is identified by the
   * callback that closes it.
   */
  private final Map<Runnable, Origin> visitors = new LinkedHashMap<>();

  /** The address from which each peer last connected. */
  private final Map<ReplicaId, String> met = new HashMap<>();

  private final Map<String, List<String>> hosts = new HashMap<>();

  private final Map<String, Origin> homes = new HashMap<>();
  private final TokenBucket homesPace;

  private final Origin strangers;
  private final TokenBucket strangersPace;
  private final Map<String, TokenBucket> strangersPaces = BoundedMap.lru(STRANGERS_MAX);

  AdmissionGate(NetLimits.Admission limits, long nowNanos) {
    this.limits = limits;
    this.homesPace = pace(limits.perSecond(), nowNanos);
    this.strangers = new Origin(nowNanos);
    this.strangersPace = pace(limits.perSecond(), nowNanos);
  }

  /**
   * Records the address from which an authenticated peer connected, replacing its previous address.
   */
  synchronized void onPeerMet(ReplicaId peer, String address, long nowNanos) {
    if (!address.equals(met.put(peer, address))) {
      updateHomes(nowNanos);
    }
  }

  /** Forgets the address of a replica that is no longer a peer. */
  synchronized void onPeerForgotten(ReplicaId peer, long nowNanos) {
    if (met.remove(peer) != null) {
      updateHomes(nowNanos);
    }
  }

  /** Replaces the addresses of a host that a peer advertises. An empty list removes the host. */
  synchronized void onHostFound(String host, List<String> addresses, long nowNanos) {
    List<String> before = addresses.isEmpty() ? hosts.remove(host) : hosts.put(host, addresses);
    if (!addresses.equals(before)) {
      updateHomes(nowNanos);
    }
  }

  private void updateHomes(long nowNanos) {
    Set<String> present = new HashSet<>(met.values());
    hosts.values().forEach(present::addAll);
    homes.keySet().retainAll(present);
    present.forEach(address -> homes.computeIfAbsent(address, ignored -> new Origin(nowNanos)));
  }

  /**
   * Returns whether a new connection is admitted. The caller must call {@link #leave} for every
   * admitted connection.
   *
   * @param end closes the connection if it is evicted; must not block
   */
  synchronized boolean tryEnter(String address, Runnable end, long nowNanos) {
    Origin home = homes.get(address);
    if (home == null ? !mayStranger(address, nowNanos) : !mayCome(home, nowNanos)) {
      return false;
    }
    if (visitors.size() == limits.placesMax()) {
      makeRoom();
    }
    Origin origin = home == null ? strangers : home;
    origin.visitors++;
    visitors.put(end, origin);
    return true;
  }

  private boolean mayStranger(String address, long nowNanos) {
    int share = Math.max(1, limits.perSecond() / STRANGERS_SHARES);
    return strangersPaces.computeIfAbsent(address, a -> pace(share, nowNanos)).isWithin(1, nowNanos)
        && strangersPace.isWithin(1, nowNanos);
  }

  /**
   * Returns whether a connection from a known peer's address is admitted. These addresses share one
   * rate, first come, first served. Each is also guaranteed one connection per round, and a round
   * lasts as long as the rate needs to serve every address once.
   */
  private boolean mayCome(Origin home, long nowNanos) {
    if (nowNanos - home.turnNanos >= 0) {
      var _ = homesPace.takeNanos(1, nowNanos);
    } else if (!homesPace.isWithin(1, nowNanos)) {
      return false;
    }
    home.turnNanos = nowNanos + homes.size() * TimeUnit.SECONDS.toNanos(1) / limits.perSecond();
    return true;
  }

  private void makeRoom() {
    Collection<Origin> origins = visitors.values();
    int most = origins.stream().mapToInt(origin -> origin.visitors).max().orElseThrow();
    Runnable oldest =
        visitors.entrySet().stream()
            .filter(visitor -> visitor.getValue().visitors == most)
            .findFirst()
            .orElseThrow()
            .getKey();
    leave(oldest);
    oldest.run();
  }

  /** Frees the slot of a connection that has authenticated or closed. */
  synchronized void leave(Runnable visitor) {
    Origin origin = visitors.remove(visitor);
    if (origin != null) {
      origin.visitors--;
    }
  }

  private static TokenBucket pace(int perSecond, long nowNanos) {
    return new TokenBucket(perSecond, 2 * perSecond, nowNanos);
  }
}
