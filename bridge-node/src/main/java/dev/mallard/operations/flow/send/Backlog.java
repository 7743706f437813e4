package dev.mallard.operations.flow.send;

import java.io.IOException;

/**
 * An account's transactions in the chain node's pool, behind which its next transaction would wait.
 *
 * @param first the lowest unmined nonce
 * @param end the nonce that follows them
 */
record Backlog(String account, long first, long end) {
  static Backlog read(TransactionPort<?> port) throws IOException {
    // In this order, a transaction that is mined between the two reads does not look pending.
    long end = port.firstFreeSlot();
    return new Backlog(port.sender().address(), port.firstOpenSlot(), end);
  }

  boolean isEmpty() {
    return end <= first;
  }

  @Override
  public String toString() {
    return "account "
        + account
        + " has "
        + (end == first + 1
            ? "a pending transaction with nonce " + first
            : "pending transactions with nonces " + first + " to " + (end - 1));
  }
}
