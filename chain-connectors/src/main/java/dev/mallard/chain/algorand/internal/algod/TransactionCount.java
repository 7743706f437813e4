package dev.mallard.chain.algorand.internal.algod;

/**
 * Limits the transactions that one response decodes to. An empty one takes a single byte, so the
 * limit on a response's size does not bound their memory.
 */
final class TransactionCount {
  /** A block of 5 MiB holds fewer, inner ones included, because each names its sender. */
  private static final int MAX = 200_000;

  private int count;

  void add() {
    if (++count > MAX) {
      throw new IllegalArgumentException("the response has too many transactions");
    }
  }
}
