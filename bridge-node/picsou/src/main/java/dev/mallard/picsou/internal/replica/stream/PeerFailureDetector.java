package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Detects which peers this replica suspects to be down ([DLV-5]): those that have been
 * disconnected, or marked as misbehaving, for at least {@link #SUSPECT_AFTER_MILLIS}. It uses only
 * its own observations, never peers' claims. If this replica itself appears to be partitioned from
 * a chain's validators, it suspects none of them. Confined to one event loop, which polls it at
 * every tick.
 */
public final class PeerFailureDetector {
  /**
   * How long a peer must be disconnected before it is suspected. This is long enough for a broken
   * connection to be redialled, which starts after 0.1 s, so a flapping connection is not mistaken
   * for a dead peer. With the default settings, it is shorter than the minimum timeout after which
   * a bundle counts as lost ([LOSS-1]).
   */
  static final int SUSPECT_AFTER_MILLIS = 500;

  private final Topology topology;
  private final PeerTransport peers;

  /**
   * For each replica that is currently disconnected or misbehaving, the time of the first poll that
   * found it so.
   */
  private final Map<ReplicaId, Long> disconnectedSince = new HashMap<>();

  private Set<ReplicaId> down = Set.of();

  public PeerFailureDetector(Topology topology, PeerTransport peers) {
    this.topology = topology;
    this.peers = peers;
  }

  /**
   * Polls all connections, and returns whether the set of suspected peers has changed since the
   * last poll.
   */
  public boolean poll(long nowMillis) {
    StakeTable local = topology.localTable();
    StakeTable remote = topology.remoteTable();
    Set<ReplicaId> locals = suspectsIn(local, nowMillis);
    Set<ReplicaId> remotes = suspectsIn(remote, nowMillis);
    Set<ReplicaId> suspected = new HashSet<>();
    if (isConnectedToLocalQuorum(local)) {
      suspected.addAll(locals);
    }
    if (remotes.size() < remote.size()) {
      suspected.addAll(remotes);
    }
    boolean hasChanged = !suspected.equals(down);
    down = suspected;
    return hasChanged;
  }

  /** Returns the local and remote replicas that the last poll suspected to be down. */
  public Set<ReplicaId> down() {
    return Set.copyOf(down);
  }

  private Set<ReplicaId> suspectsIn(StakeTable table, long nowMillis) {
    Set<ReplicaId> suspects = new HashSet<>();
    ReplicaId self = topology.self();
    for (ReplicaId replica : table.replicas()) {
      if (replica.equals(self) || peers.isDependable(replica)) {
        disconnectedSince.remove(replica);
      } else if (nowMillis - disconnectedSince.computeIfAbsent(replica, any -> nowMillis)
          >= SUSPECT_AFTER_MILLIS) {
        suspects.add(replica);
      }
    }
    return suspects;
  }

  /**
   * Returns whether this replica is connected to at least Δ − u of the local chain's stake,
   * counting its own but not that of misbehaving peers. The fault model guarantees that this much
   * stake is alive.
   */
  private boolean isConnectedToLocalQuorum(StakeTable local) {
    if (disconnectedSince.isEmpty()) {
      return true;
    }
    Quorum quorum = new Quorum(local);
    StakeTally connected = quorum.newTally();
    for (int i = 0; i < local.size(); i++) {
      if (!disconnectedSince.containsKey(local.replica(i))) {
        connected.add(i);
      }
    }
    return quorum.isCertificate(connected.stake());
  }
}
