package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.picsou.internal.c3b.Input;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.wire.WireFormat;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tracks whether a stream's acks go to collectors, and which remote replicas use a wire protocol
 * version that is too old to support collectors ([ACK-3]). Confined to one event loop, which polls
 * it at every tick.
 */
public final class AckRouteMonitor {
  private final Supplier<StakeTable> source;
  private final Topology topology;
  private final int allToAllMax;
  private final PeerTransport peers;
  private Input.RoutesChanged routes = Input.RoutesChanged.ALL_TO_ALL;

  /**
   * Creates a monitor for one stream; {@code source} supplies the newest validator set of its
   * source.
   *
   * @param allToAllMax the size of the largest source that gets acks without collectors
   */
  public AckRouteMonitor(
      Supplier<StakeTable> source, Topology topology, int allToAllMax, PeerTransport peers) {
    this.source = source;
    this.topology = topology;
    this.allToAllMax = allToAllMax;
    this.peers = peers;
  }

  /**
   * Determines whether acks go to collectors or to all source replicas, and which peers do not
   * support collectors. Returns the result if it has changed since the last poll, and otherwise
   * empty.
   */
  public Optional<Input.RoutesChanged> poll() {
    Input.RoutesChanged before = routes;
    routes =
        source.get().size() > allToAllMax
            ? routesFromPeerVersions()
            : Input.RoutesChanged.ALL_TO_ALL;
    return routes.equals(before) ? Optional.empty() : Optional.of(routes);
  }

  private Input.RoutesChanged routesFromPeerVersions() {
    Set<ReplicaId> legacyPeers = new HashSet<>();
    boolean isAnyCurrent = false;
    for (ReplicaId peer : topology.remoteTable().replicas()) {
      if (peers.wireVersion(peer) >= WireFormat.VERSION_LINEAR) {
        isAnyCurrent = true;
      } else if (peers.isConnected(peer)) {
        legacyPeers.add(peer);
      }
    }
    // With no remote peer connected, their protocol versions are unknown, so the previous routing
    // of acks is kept.
    return isAnyCurrent || !legacyPeers.isEmpty()
        ? new Input.RoutesChanged(isAnyCurrent, legacyPeers)
        : routes;
  }
}
