package dev.mallard.node.api.json;

import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.status.PeerSide;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A node's peers, as the OpenAPI schema {@code Peers} defines them. */
public record PeersJson(String version, List<Side> sides, List<Peer> peers) {
  /**
   * The node's connectivity to the peers of one chain.
   *
   * @param isEnough whether the connected stake suffices for a certificate
   */
  public record Side(
      long rsm,
      boolean isLocal,
      int peers,
      int connected,
      String stake,
      String connectedStake,
      double connectedShare,
      boolean isEnough) {}

  /** One peer and the state of the connection to it. */
  public record Peer(
      String id,
      long rsm,
      int index,
      String endpoint,
      boolean connected,
      Optional<String> lastSeenAt,
      Optional<Long> lastSeenMillis,
      Optional<String> version,
      Optional<Long> wireVersion,
      String stake,
      double share,
      long queuedBytes,
      long dropped,
      Map<String, Long> faults,
      long faultsTotal,
      String lastError) {}

  /** Converts a node's peers to their JSON form. */
  public static PeersJson of(NodeStatus node, List<NodeView.Peer> peers) {
    return new PeersJson(
        node.version(),
        PeerSide.of(node.identity(), peers).stream().map(PeersJson::side).toList(),
        peers.stream().map(PeersJson::peer).toList());
  }

  private static Side side(PeerSide side) {
    return new Side(
        side.rsm().value(),
        side.isLocal(),
        side.peers(),
        side.connected(),
        side.stake().toString(),
        side.connectedStake().toString(),
        side.connectedShare(),
        side.hasQuorum());
  }

  private static Peer peer(NodeView.Peer peer) {
    PeerStatus status = peer.status();
    Optional<Long> seen = Json.unlessZero(status.lastSeenMillis());
    Map<String, Long> faults = new LinkedHashMap<>();
    new TreeMap<>(status.faults()).forEach((fault, count) -> faults.put(fault.name(), count));
    return new Peer(
        peer.name(),
        status.id().rsm().value(),
        peer.index(),
        status.endpoint(),
        status.connected(),
        seen.map(Json::timeOfMillis),
        seen,
        Optional.of(status.release()).filter(release -> !release.isEmpty()),
        Json.unlessZero(status.wireVersion()),
        peer.stake().toString(),
        peer.share(),
        status.queuedBytes(),
        status.dropped(),
        faults,
        faults.values().stream().mapToLong(Long::longValue).sum(),
        status.lastError());
  }
}
