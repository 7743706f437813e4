package dev.mallard.picsou.internal.replica.source;

import dev.mallard.picsou.internal.wire.PeerMessage.BundleMessage;
import dev.mallard.stake.ReplicaId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Sends bundles to destination replicas, and keeps those that do not fit into a send queue. A queue
 * is smaller than the send window, and a dropped bundle would stall the stream for a loss timeout.
 *
 * <p>Only unquacked bundles wait, and they share their bodies with the send window, which therefore
 * bounds the memory ([G-4]). Confined to the stream's event loop.
 */
final class Transmissions {
  private final GatedTransport peers;
  private final Map<ReplicaId, NavigableMap<Long, BundleMessage>> waiting = new LinkedHashMap<>();

  Transmissions(GatedTransport peers) {
    this.peers = peers;
  }

  /** Sends a bundle, after any earlier ones that wait for the same receiver. */
  void send(ReplicaId receiver, BundleMessage message) {
    boolean isSent = !waiting.containsKey(receiver) && peers.send(receiver, message);
    if (!isSent && isReachable(receiver)) {
      waiting
          .computeIfAbsent(receiver, _ -> new TreeMap<>())
          .put(message.bundle().header().sequence(), message);
    }
  }

  /** Sends the bundles that now fit. Those of an unreachable receiver are left to loss recovery. */
  void retry() {
    waiting.keySet().removeIf(receiver -> !isReachable(receiver));
    waiting.forEach((receiver, bundles) -> {
      while (!bundles.isEmpty() && peers.send(receiver, bundles.firstEntry().getValue())) {
        bundles.pollFirstEntry();
      }
    });
    waiting.values().removeIf(Map::isEmpty);
  }

  /** Drops the bundles up to the quack frontier, whose bodies are about to be released. */
  void onQuacked(long frontier) {
    waiting.values().forEach(bundles -> bundles.headMap(frontier, true).clear());
    waiting.values().removeIf(Map::isEmpty);
  }

  private boolean isReachable(ReplicaId receiver) {
    return peers.isOpen() && peers.isConnected(receiver);
  }
}
