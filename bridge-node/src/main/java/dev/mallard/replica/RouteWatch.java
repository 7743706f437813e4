package dev.mallard.replica;

import dev.mallard.c3b.Input;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.wire.WireFormat;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Whether a stream's acks go to collectors, and which remote replicas know none ([ACK-3]). Belongs
 * to one loop, which looks with every tick.
 */
final class RouteWatch {
  private final Supplier<StakeTable> source;
  private final Topology topology;
  private final int allToAllMax;
  private final PeerTransport peers;
  private Input.RoutesChanged routes = Input.RoutesChanged.ALL_TO_ALL;

  /** For the stream whose source has this newest validator set. */
  RouteWatch(Supplier<StakeTable> source, ReplicaValues values, PeerTransport peers) {
    this.source = source;
    this.topology = values.topology();
    this.allToAllMax = values.allToAllMax();
    this.peers = peers;
  }

  /** The routes, if they have changed since the last look. */
  Optional<Input.RoutesChanged> look() {
    Input.RoutesChanged before = routes;
    routes = source.get().size() > allToAllMax ? ofPeers() : Input.RoutesChanged.ALL_TO_ALL;
    return routes.equals(before) ? Optional.empty() : Optional.of(routes);
  }

  private Input.RoutesChanged ofPeers() {
    Set<ReplicaId> released = new HashSet<>();
    boolean isAnyCurrent = false;
    for (ReplicaId peer : topology.remoteTable().replicas()) {
      if (peers.wireVersion(peer) >= WireFormat.VERSION_LINEAR) {
        isAnyCurrent = true;
      } else if (peers.isConnected(peer)) {
        released.add(peer);
      }
    }
    // While nobody is connected there is nothing to learn.
    return isAnyCurrent || !released.isEmpty()
        ? new Input.RoutesChanged(isAnyCurrent, released)
        : routes;
  }
}
