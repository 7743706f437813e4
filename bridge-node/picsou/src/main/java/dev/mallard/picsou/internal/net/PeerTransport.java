package dev.mallard.picsou.internal.net;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.net.connection.PeerName;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;

/**
 * The interface through which a node sends messages to peers and queries their state.
 * Implementations are thread-safe.
 */
public interface PeerTransport {
  /** The maximum number of replicas that {@link #names} lists by name. */
  int NAMED_MAX = 4;

  /**
   * Queues a message for a peer. Messages to one peer keep their order, and several may share a
   * frame. The caller may release a pooled bundle body once the call returns.
   *
   * @return false if the message was dropped, for example because the peer is disconnected or its
   *     queue is full. The protocol recovers from dropped messages
   */
  boolean send(ReplicaId to, PeerMessage message);

  /**
   * Returns a replica's name for logs and error messages. {@link PeerNetwork} names a current
   * validator by its chain, its index in the validator set and its endpoint.
   */
  default PeerName name(ReplicaId replica) {
    return new PeerName(replica.toString(), "");
  }

  /**
   * Returns the names of the first few replicas, followed by the number of the remaining replicas.
   */
  default PeerNames names(List<ReplicaId> replicas) {
    List<PeerName> named = replicas.stream().limit(NAMED_MAX).map(this::name).toList();
    return new PeerNames(named, replicas.size() - named.size());
  }

  /** Adds the given validators as peers. Signs a Hello for each new peer, which may be slow. */
  default void addPeers(StakeTable validators) {}

  /**
   * Returns whether a connection to the peer is up. Returns false for a replica that is not yet a
   * peer.
   */
  boolean isConnected(ReplicaId peer);

  /**
   * Returns whether the peer is connected and has not recently been caught misbehaving. The result
   * is only a hint for failure detection ([DLV-5]).
   */
  default boolean isDependable(ReplicaId peer) {
    return isConnected(peer);
  }

  /**
   * Reports that a peer sent invalid data or exceeded a limit. The default does nothing; {@link
   * PeerNetwork} counts the fault, and bans a peer that repeats faults.
   */
  default void onFault(ReplicaId peer, PeerFault fault) {}

  /**
   * Returns whether the peer's messages should be processed. Returns false while the peer is
   * banned, so that messages it sent earlier are discarded unverified.
   */
  default boolean acceptsMessagesFrom(ReplicaId peer) {
    return true;
  }
}
