package dev.mallard.testnet.demo;

import java.io.IOException;

/** Sends the demo's transfers. */
public interface TransferSender {
  /**
   * Hands a transfer to its chain; its transaction. Does not wait.
   *
   * @param deadlineSeconds latest arrival, seconds since 1970; 0 for none
   */
  String send(Order order, long deadlineSeconds) throws IOException;

  /** Waits for its block; true if that came after the deadline, so that the Outbox refused it. */
  boolean isMinedTooLate(Order order, String transaction, long deadlineSeconds) throws IOException;

  /** The entry that a transaction on a side made, once it is in a block. */
  long awaitIndex(int side, String transaction) throws IOException;
}
