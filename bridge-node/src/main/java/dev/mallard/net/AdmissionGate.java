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
 * Decides who may shake hands: connections that have not yet said who they are cost memory and CPU.
 * They share a number of places. Where none is free, the oldest visitor makes room, of those from
 * the address that most come from: nobody blocks a door by standing in it. All strangers count as
 * one address. Any thread.
 */
final class AdmissionGate {
  /** Strangers' addresses whose pace is remembered. */
  private static final int STRANGERS_MAX = 4096;

  /** Of the pace of all strangers, one address may have this part. */
  private static final int STRANGERS_SHARES = 10;

  /** An address where a peer lives, or all others together. */
  private static final class Origin {
    private int visitors;

    /** From then on one may come, however many come from elsewhere. */
    private long turnNanos;

    Origin(long turnNanos) {
      this.turnNanos = turnNanos;
    }
  }

  private final NetLimits.Admission limits;

  /** Those who are being greeted, by the runnable that ends their connection; oldest first. */
  private final Map<Runnable, Origin> visitors = new LinkedHashMap<>();

  /** Where each peer called from last, and which addresses each of their hosts has. */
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

  /** A peer was greeted that called from this address; where it called from before is forgotten. */
  synchronized void onPeerMet(ReplicaId peer, String address, long nowNanos) {
    if (!address.equals(met.put(peer, address))) {
      updateHomes(nowNanos);
    }
  }

  /** One is no peer any more. */
  synchronized void onPeerForgotten(ReplicaId peer, long nowNanos) {
    if (met.remove(peer) != null) {
      updateHomes(nowNanos);
    }
  }

  /** A host where a peer says it is has these addresses, and no others any more; perhaps none. */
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
   * Whether one more may come in; then it must leave again.
   *
   * @param end ends its connection, if it has to make room for others; must return at once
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

  /** Who comes first is let in first; but each home has its turn, all of them within the pace. */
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

  /** It has said who it is, or is gone. */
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
