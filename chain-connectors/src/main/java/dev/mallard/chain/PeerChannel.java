package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/**
 * Carries opaque messages between the connectors of one chain's nodes, over their authenticated
 * peer connections. Messages to one peer keep their order, but any of them may be lost.
 */
public interface PeerChannel {
  /** The largest message. */
  int MESSAGE_BYTES_MAX = 2 << 20;

  /**
   * Queues a message for another node of this chain. Any thread; never blocks.
   *
   * @param message not copied, so it must not change
   * @return false if it was dropped: the peer is not connected, runs a release without this
   *     channel, or its queue is full
   * @throws IllegalArgumentException above {@link #MESSAGE_BYTES_MAX}
   */
  boolean send(BridgeAddress peer, Bytes message);

  /** Receives the messages of other nodes of this chain. */
  interface Receiver {
    /**
     * Called on an event loop: must return at once.
     *
     * @param from authenticated; a validator of this chain, or a recent one
     * @param done run it exactly once, when the message is processed or discarded: until then the
     *     message counts against the peer's backpressure limit
     */
    void onMessage(BridgeAddress from, Bytes message, Runnable done);
  }
}
