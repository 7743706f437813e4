package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/**
 * Carries opaque messages between the connectors of one chain's nodes, over their authenticated
 * peer connections. Messages to one peer keep their order, but any of them may be lost.
 */
public interface PeerChannel {
  /** The maximum size of a message, in bytes. */
  int MESSAGE_BYTES_MAX = 2 << 20;

  /**
   * Queues a message for another node of this chain. Can be called from any thread, and never
   * blocks.
   *
   * @param message the bytes to send; they are not copied, so the caller must not modify them
   * @return false if the message was dropped because the peer is not connected, runs a release
   *     without this channel, or has a full queue
   * @throws IllegalArgumentException if the message exceeds {@link #MESSAGE_BYTES_MAX}
   */
  boolean send(BridgeAddress peer, Bytes message);

  /** Receives the messages of other nodes of this chain. */
  interface Receiver {
    /**
     * Handles a peer's message. Runs on an event loop, so it must not block.
     *
     * @param from the authenticated sender: a current or recent validator of this chain
     * @param done a callback to run exactly once, when the message has been processed or discarded;
     *     until then the message counts against the peer's backpressure limit
     */
    void onMessage(BridgeAddress from, Bytes message, Runnable done);
  }
}
