package dev.mallard.picsou.internal.net.flow;

import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.picsou.internal.limit.TokenBucket;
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
 * most slots, so idle connections cannot lock peers out. When slots are counted, all IP addresses
 * that belong to no known peer count as one address. Thread-safe.
 */
public final class AdmissionGate {
  /**
   * The maximum number of per-address rate limiters kept for IP addresses that belong to no known
   * peer.
   */
  private static final int UNKNOWN_ADDRESSES_MAX = 4096;

  /**
   * All IP addresses that belong to no known peer share one connection rate limit. A single such
   * address may use at most that rate divided by this number.
   */
  private static final int UNKNOWN_RATE_SHARES = 10;

  /**
   * A source of connections: either one address of a known peer, or all unknown addresses together.
   */
  private static final class Origin {
    private int pendingCount;

    /**
     * The time from which this address may open one connection even if the connection rate limit
     * that all known peers share is exhausted.
     */
    private long guaranteedFromNanos;

    Origin(long guaranteedFromNanos) {
      this.guaranteedFromNanos = guaranteedFromNanos;
    }
  }

  private final NetLimits.Admission limits;

  /**
   * The connections that are still in their handshake, oldest first. Each is identified by the
   * callback that closes it.
   */
  private final Map<Runnable, Origin> pending = new LinkedHashMap<>();

  /** The address from which each peer last connected. */
  private final Map<ReplicaId, String> peerAddresses = new HashMap<>();

  private final Map<String, List<String>> hostAddresses = new HashMap<>();

  private final Map<String, Origin> knownOrigins = new HashMap<>();
  private final TokenBucket knownRate;

  private final Origin unknownOrigin;
  private final TokenBucket unknownRate;
  private final Map<String, TokenBucket> unknownRateByAddress =
      BoundedMap.lru(UNKNOWN_ADDRESSES_MAX);

  public AdmissionGate(NetLimits.Admission limits, long nowNanos) {
    this.limits = limits;
    this.knownRate = newRateLimiter(limits.perSecond(), nowNanos);
    this.unknownOrigin = new Origin(nowNanos);
    this.unknownRate = newRateLimiter(limits.perSecond(), nowNanos);
  }

  /**
   * Records the address from which an authenticated peer connected, replacing its previous address.
   */
  public synchronized void onPeerAuthenticated(ReplicaId peer, String address, long nowNanos) {
    if (!address.equals(peerAddresses.put(peer, address))) {
      updateKnownOrigins(nowNanos);
    }
  }

  /** Forgets the address of a replica that is no longer a peer. */
  public synchronized void onPeerRemoved(ReplicaId peer, long nowNanos) {
    if (peerAddresses.remove(peer) != null) {
      updateKnownOrigins(nowNanos);
    }
  }

  /** Replaces the addresses of a host that a peer advertises. An empty list removes the host. */
  public synchronized void onHostResolved(String host, List<String> addresses, long nowNanos) {
    List<String> before =
        addresses.isEmpty() ? hostAddresses.remove(host) : hostAddresses.put(host, addresses);
    if (!addresses.equals(before)) {
      updateKnownOrigins(nowNanos);
    }
  }

  private void updateKnownOrigins(long nowNanos) {
    Set<String> present = new HashSet<>(peerAddresses.values());
    hostAddresses.values().forEach(present::addAll);
    knownOrigins.keySet().retainAll(present);
    present.forEach(
        address -> knownOrigins.computeIfAbsent(address, ignored -> new Origin(nowNanos)));
  }

  /**
   * Returns whether a new connection is admitted. The caller must call {@link #leave} for every
   * admitted connection.
   *
   * @param close closes the connection if it is evicted; must not block
   */
  public synchronized boolean tryEnter(String address, Runnable close, long nowNanos) {
    Origin known = knownOrigins.get(address);
    if (known == null ? !tryAdmitUnknown(address, nowNanos) : !tryAdmitKnown(known, nowNanos)) {
      return false;
    }
    if (pending.size() == limits.placesMax()) {
      evictOne();
    }
    Origin origin = known == null ? unknownOrigin : known;
    origin.pendingCount++;
    pending.put(close, origin);
    return true;
  }

  private boolean tryAdmitUnknown(String address, long nowNanos) {
    int share = Math.max(1, limits.perSecond() / UNKNOWN_RATE_SHARES);
    return unknownRateByAddress
            .computeIfAbsent(address, a -> newRateLimiter(share, nowNanos))
            .tryAcquire(1, nowNanos)
        && unknownRate.tryAcquire(1, nowNanos);
  }

  /**
   * Returns whether a connection from a known peer's address is admitted. All known addresses share
   * one rate limit, first come, first served. To prevent starvation, an address is always admitted
   * once n / rate seconds have passed since its last admission, where n is the number of known
   * addresses.
   */
  private boolean tryAdmitKnown(Origin known, long nowNanos) {
    if (nowNanos - known.guaranteedFromNanos >= 0) {
      var _ = knownRate.reserveNanos(1, nowNanos);
    } else if (!knownRate.tryAcquire(1, nowNanos)) {
      return false;
    }
    known.guaranteedFromNanos =
        nowNanos + knownOrigins.size() * TimeUnit.SECONDS.toNanos(1) / limits.perSecond();
    return true;
  }

  private void evictOne() {
    Collection<Origin> origins = pending.values();
    int most = origins.stream().mapToInt(origin -> origin.pendingCount).max().orElseThrow();
    Runnable oldest =
        pending.entrySet().stream()
            .filter(entry -> entry.getValue().pendingCount == most)
            .findFirst()
            .orElseThrow()
            .getKey();
    leave(oldest);
    oldest.run();
  }

  /** Frees the handshake slot of a connection that has authenticated or closed. */
  public synchronized void leave(Runnable close) {
    Origin origin = pending.remove(close);
    if (origin != null) {
      origin.pendingCount--;
    }
  }

  private static TokenBucket newRateLimiter(int perSecond, long nowNanos) {
    return new TokenBucket(perSecond, 2 * perSecond, nowNanos);
  }
}
