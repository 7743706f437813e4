package dev.mallard.testnet.scenarios.demo.workload;

import java.io.IOException;

/** Sends the demo's transfers. */
public interface TransferSender {
  /**
   * Submits a transfer to its source chain without waiting, and returns the transaction hash.
   *
   * @param deadlineSeconds the latest time of delivery, in Unix seconds; 0 for none
   */
  String send(TransferOrder order, long deadlineSeconds) throws IOException;

  /**
   * Waits until the transaction is mined, and returns whether the Outbox rejected it because its
   * block came after the deadline.
   */
  boolean isMinedTooLate(TransferOrder order, String transaction, long deadlineSeconds)
      throws IOException;

  /**
   * Waits until a transaction on the given chain is mined, and returns the index of the entry that
   * it created.
   */
  long awaitIndex(int side, String transaction) throws IOException;
}
