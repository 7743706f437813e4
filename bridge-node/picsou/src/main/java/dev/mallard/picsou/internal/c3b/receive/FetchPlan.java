package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.internal.Backoff;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which peer to ask for which missing bundles ([GC-2]). A few requests are in flight at a
 * time, each to a different peer, and a request that times out moves to the next peer. Current
 * local validators are asked first. Former validators and the source's replicas are the fallback,
 * because they may be the only remaining holders of a bundle ([EPOCH-4]).
 */
public final class FetchPlan {
  /** The maximum number of requests in flight. */
  public static final int REQUESTS_MAX = 4;

  /** A request to one peer for the bundles {@code from} to {@code from + count - 1}. */
  public record Request(ReplicaId peer, long from, int count, long sentAt, long expiresAt) {
    private boolean covers(long sequence) {
      return sequence >= from && sequence < from + count;
    }
  }

  private final ReplicaId self;
  private final int batchBundles;
  private final long timeoutMillisMin;
  private final long timeoutMillisMax;
  private final List<Request> requests = new ArrayList<>();

  /** The peers that did not respond to their last request. Other peers are asked first. */
  private final Set<ReplicaId> unresponsive = new HashSet<>();

  /** The current validators of the local chain, excluding this replica. */
  private Group current = new Group(List.of());

  /**
   * The former validators of the local chain. Each may be the only holder of a bundle that was
   * quacked before it left.
   */
  private Group former = current;

  /** The source's validators, which retain quacked bundles for some time. */
  private Group sourceReplicas = current;

  private int turn;

  /** A group of peers that are asked in round-robin order. */
  private static final class Group {
    private final List<ReplicaId> peers;
    private int last = -1;

    Group(List<ReplicaId> peers) {
      this.peers = List.copyOf(peers);
    }
  }

  private long timeoutMillis;

  /**
   * Creates a plan without any peers; {@code onPeers} supplies them.
   *
   * @param batchBundles the maximum number of bundles in one request
   */
  public FetchPlan(ReplicaId self, int batchBundles, long timeoutMillisMin, long timeoutMillisMax) {
    this.self = self;
    this.batchBundles = batchBundles;
    this.timeoutMillisMin = timeoutMillisMin;
    this.timeoutMillisMax = timeoutMillisMax;
    this.timeoutMillis = timeoutMillisMin;
  }

  /**
   * Replaces the peers that can be asked, and drops requests to any others.
   *
   * @param validators the current validator set of the local chain
   * @param formerValidators the former validators of the local chain, the most recently departed
   *     first
   * @param source the validators of the source
   */
  public void onPeers(
      StakeTable validators, List<ReplicaId> formerValidators, List<ReplicaId> source) {
    List<ReplicaId> others = new ArrayList<>(validators.replicas());
    int own = others.indexOf(self);
    if (own >= 0) { // Each replica starts with the peers that follow it in the set.
      Collections.rotate(others, -own);
      others.removeFirst();
    }
    current = new Group(others);
    former = new Group(formerValidators.stream().filter(replica -> !replica.equals(self)).toList());
    sourceReplicas = new Group(source);
    turn = 0;
    requests.removeIf(request -> !isPeer(request.peer()));
    unresponsive.removeIf(peer -> !isPeer(peer));
  }

  private boolean isPeer(ReplicaId replica) {
    return Stream.of(current, former, sourceReplicas)
        .anyMatch(group -> group.peers.contains(replica));
  }

  /**
   * Ends the back-off of the request timeout, because bundles are arriving.
   *
   * @param expectedMillis the time that a peer's bundle may currently spend in queues
   */
  public void onProgress(long expectedMillis) {
    timeoutMillis = Math.clamp(expectedMillis, timeoutMillisMin, timeoutMillisMax);
  }

  /**
   * Restarts the timeout of the request that a stored bundle answers, because the rest of the
   * response is probably queued behind it. No request outlives the maximum timeout ([FLOW-4]).
   */
  public void onStored(ReplicaId peer, long sequence, long now) {
    requests.replaceAll(request ->
        request.peer().equals(peer) && request.covers(sequence)
            ? restarted(request, now)
            : request);
  }

  private Request restarted(Request request, long now) {
    long expiresAt = Math.min(now + timeoutMillis, request.sentAt() + timeoutMillisMax);
    return new Request(
        request.peer(), request.from(), request.count(), request.sentAt(), expiresAt);
  }

  /** Returns whether a request in flight asks the peer for the bundle. */
  public boolean isRequestedFrom(ReplicaId peer, long sequence) {
    return requests.stream()
        .anyMatch(request -> request.peer().equals(peer) && request.covers(sequence));
  }

  /** Returns the number of requests in flight. */
  public int size() {
    return requests.size();
  }

  /**
   * Returns the next request to send and records it as in flight, or returns null if none can be
   * sent now.
   *
   * @param from the first bundle that may be missing
   * @param to the last bundle to fetch
   * @param isMissing tests whether a bundle is neither held nor being verified or written
   */
  public @Nullable Request next(long now, long from, long to, LongPredicate isMissing) {
    removeFinishedRequests(now, isMissing);
    if (requests.size() >= REQUESTS_MAX) {
      return null;
    }
    long start = from;
    while (start <= to && (!isMissing.test(start) || isRequested(start))) {
      start++;
    }
    if (start > to) {
      return null;
    }
    int count = 1;
    while (count < batchBundles && isWanted(start + count, to, isMissing)) {
      count++;
    }
    ReplicaId peer = nextPeer();
    if (peer == null) {
      return null;
    }
    Request request = new Request(peer, start, count, now, now + timeoutMillis);
    requests.add(request);
    return request;
  }

  private boolean isWanted(long sequence, long to, LongPredicate isMissing) {
    return sequence <= to && isMissing.test(sequence) && !isRequested(sequence);
  }

  private boolean isRequested(long sequence) {
    return requests.stream().anyMatch(request -> request.covers(sequence));
  }

  /**
   * Returns the next peer to ask, or null if none is available now. Prefers a current local
   * validator that is responsive and has no request in flight. Otherwise it rotates among current
   * validators, former validators and source replicas, so that former validators whose nodes were
   * stopped long ago cannot hold up the fetch. Source replicas and unresponsive peers are asked
   * only when no request is in flight. If unresponsive peers were asked concurrently, two requests
   * to two such peers could each keep returning to the same peer, because the other peer would
   * always be busy.
   */
  private @Nullable ReplicaId nextPeer() {
    List<Group> groups = List.of(current, former, sourceReplicas);
    ReplicaId next = nextPeer(current, false);
    for (int i = 0; next == null && i < groups.size(); i++) {
      turn = (turn + 1) % groups.size();
      Group group = groups.get(turn);
      if (requests.isEmpty() || group.equals(former)) {
        next = nextPeer(group, false);
      }
      if (requests.isEmpty() && next == null) {
        next = nextPeer(group, true);
      }
    }
    return next;
  }

  /**
   * Returns the group's next peer that has no request in flight, or null if there is none.
   * Unresponsive peers are skipped unless {@code includeUnresponsive} is set.
   */
  private @Nullable ReplicaId nextPeer(Group group, boolean includeUnresponsive) {
    for (int i = 1; i <= group.peers.size(); i++) {
      int place = Math.floorMod(group.last + i, group.peers.size());
      ReplicaId peer = group.peers.get(place);
      if ((includeUnresponsive || !unresponsive.contains(peer))
          && requests.stream().noneMatch(request -> request.peer().equals(peer))) {
        group.last = place;
        return peer;
      }
    }
    return null;
  }

  /**
   * Removes fulfilled and expired requests, updates which peers count as unresponsive, and doubles
   * the timeout if a request expired.
   */
  private void removeFinishedRequests(long now, LongPredicate isMissing) {
    for (Request request : requests) {
      if (isFulfilled(request, isMissing)) {
        unresponsive.remove(request.peer());
      } else if (now >= request.expiresAt()) {
        unresponsive.add(request.peer());
      }
    }
    requests.removeIf(request -> isFulfilled(request, isMissing));
    if (requests.removeIf(request -> now >= request.expiresAt())) {
      timeoutMillis = Backoff.next(timeoutMillis, timeoutMillisMax);
    }
  }

  private static boolean isFulfilled(Request request, LongPredicate isMissing) {
    for (int i = 0; i < request.count(); i++) {
      if (isMissing.test(request.from() + i)) {
        return false;
      }
    }
    return true;
  }
}
