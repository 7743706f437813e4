package dev.mallard.testnet.demo;

import java.io.IOException;
import java.util.List;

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

  /** The entry that a transaction made, once it is in a block. */
  long awaitIndex(Order order, String transaction) throws IOException;

  /**
   * Lets the bridge take tokens; once before the first transfer, and once what came has arrived.
   */
  void approve(List<DemoTransfer.Asset> assets) throws IOException;
}
