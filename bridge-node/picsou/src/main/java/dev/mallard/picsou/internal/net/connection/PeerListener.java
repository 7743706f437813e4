package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import java.util.List;

/**
 * Receives messages and connection events from peers. Methods are called on an event loop and must
 * not block.
 */
public interface PeerListener {
  /**
   * Receives decoded messages from an authenticated peer, in order.
   *
   * @param processed the callback to run once the messages are processed. Until then, only a
   *     bounded number of further bytes is read from this peer (backpressure)
   */
  void onMessages(ReplicaId from, List<PeerMessage> messages, Runnable processed);

  /**
   * Called when a connection with the peer is established and can carry messages in both
   * directions.
   */
  void onConnected(ReplicaId peer);

  /** Called when the connection with the peer is lost. The network reconnects automatically. */
  void onDisconnected(ReplicaId peer);
}
