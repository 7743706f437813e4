package dev.mallard.node.store.index;

/**
 * The stages of a message's lifecycle, in order. A message that is stored at the destination
 * ({@link #HELD}, {@link #QUACKED}) is not necessarily {@link #EXECUTED}, and the node never
 * conflates these states ([G-7]).
 */
public enum MessageStage {
  /** The message is in a block of the source chain. The stage's time is that block's timestamp. */
  SENT(1),
  /** This node has seen the message's source block finalized. */
  FINALIZED(2),
  /** The message's bundle has a certificate from the source's replicas. */
  CERTIFIED(3),
  /**
   * On a source node, the message's bundle has been sent to the destination; on a destination node,
   * it has been received.
   */
  CROSSED(4),
  /**
   * The message's bundle is durable at this destination replica, which does not imply that it was
   * executed.
   */
  HELD(5),
  /** At least one correct destination replica is known to hold the message's bundle. */
  QUACKED(6),
  /** The destination's Inbox has accepted the message. The outcome tells whether it succeeded. */
  EXECUTED(7),
  /** The outcome is known on the source chain ([DLV-4]). */
  RECEIPT(8);

  private final int code;

  MessageStage(int code) {
    this.code = code;
  }

  /** Returns the code that identifies this stage on disk. */
  int code() {
    return code;
  }
}
