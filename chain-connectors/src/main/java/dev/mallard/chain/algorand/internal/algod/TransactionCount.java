package dev.mallard.chain.algorand.internal.algod;

/**
 * Limits the number of transactions that are decoded from one response. An empty transaction is
 * encoded in a single byte, so the limit on a response's size does not bound their memory.
 */
final class TransactionCount {
  /**
   * The maximum number of transactions, including inner ones. A full block of 5 MiB holds fewer,
   * because each transaction contains its sender's address.
   */
  private static final int MAX = 200_000;

  private int count;

  void add() {
    if (++count > MAX) {
      throw new IllegalArgumentException("the response has too many transactions");
    }
  }
}
