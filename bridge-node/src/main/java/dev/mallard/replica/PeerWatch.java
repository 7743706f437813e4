package dev.mallard.replica;

import dev.mallard.net.PeerTransport;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Whom this replica sees to be down ([DLV-5]): who has had no connection with it for a moment, or
 * has lately been caught lying. Nobody's word counts, and who is cut off itself draws no
 * conclusions. Belongs to one loop, which looks with every tick.
 */
final class PeerWatch {
  /**
   * A broken connection is dialled again after 0.1 s and is up some round trips later, so that one
   * that flickers is not taken for a dead peer. The shortest loss time-out is longer ([LOSS-1]).
   */
  static final int GONE_MILLIS = 500;

  private final Topology topology;
  private final PeerTransport peers;

  /** When the first look was that found a replica without a connection; of those that have none. */
  private final Map<ReplicaId, Long> goneAt = new HashMap<>();

  private Set<ReplicaId> down = Set.of();

  PeerWatch(Topology topology, PeerTransport peers) {
    this.topology = topology;
    this.peers = peers;
  }

  /** Looks at all connections; whether somebody went down or came back since the last look. */
  boolean isNews(long nowMillis) {
    StakeTable local = topology.localTable();
    StakeTable remote = topology.remoteTable();
    Set<ReplicaId> locals = look(local, nowMillis);
    Set<ReplicaId> remotes = look(remote, nowMillis);
    Set<ReplicaId> seen = new HashSet<>();
    if (isAmongItsOwn(local)) {
      seen.addAll(locals);
    }
    if (remotes.size() < remote.size()) {
      seen.addAll(remotes);
    }
    boolean isNews = !seen.equals(down);
    down = seen;
    return isNews;
  }

  /** Whom the last look showed to be down, of both sides. */
  Set<ReplicaId> down() {
    return Set.copyOf(down);
  }

  private Set<ReplicaId> look(StakeTable table, long nowMillis) {
    Set<ReplicaId> gone = new HashSet<>();
    ReplicaId self = topology.self();
    for (ReplicaId replica : table.replicas()) {
      if (replica.equals(self) || peers.isDependable(replica)) {
        goneAt.remove(replica);
      } else if (nowMillis - goneAt.computeIfAbsent(replica, any -> nowMillis) >= GONE_MILLIS) {
        gone.add(replica);
      }
    }
    return gone;
  }

  /** Whether it sees as much stake of its own side as is sure to be alive, Δ − u. */
  private boolean isAmongItsOwn(StakeTable local) {
    if (goneAt.isEmpty()) {
      return true;
    }
    Quorum quorum = new Quorum(local);
    StakeTally connected = quorum.newTally();
    for (int i = 0; i < local.size(); i++) {
      if (!goneAt.containsKey(local.replica(i))) {
        connected.add(i);
      }
    }
    return quorum.isCertificate(connected.stake());
  }
}
