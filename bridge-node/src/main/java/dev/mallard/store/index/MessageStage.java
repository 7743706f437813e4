package dev.mallard.store.index;

/**
 * The stages of a message's life, in order. "Held", "quacked" and "executed" are different things
 * everywhere ([G-7]).
 */
public enum MessageStage {
  /** In a block of the source chain (that block's time). */
  SENT(1),
  /** This node saw that block finalized. */
  FINALIZED(2),
  /** Its bundle has a certificate of the source's replicas. */
  CERTIFIED(3),
  /**
   * Its bundle left for the other RSM (sender) or arrived from it (receiver) for the first time.
   */
  CROSSED(4),
  /** Its bundle is durable at this destination replica: held, not executed. */
  HELD(5),
  /** At least one correct destination replica is known to hold it. */
  QUACKED(6),
  /** The destination's Inbox accepted it: see the outcome. */
  EXECUTED(7),
  /** The outcome is known on the source chain ([DLV-4]). */
  RECEIPT(8);

  private final int code;

  MessageStage(int code) {
    this.code = code;
  }

  /** Its number on disk. */
  int code() {
    return code;
  }
}
