package dev.mallard.testnet.bench.cluster;

import java.util.function.LongConsumer;

/**
 * Decides where the source's log ends. The log is unbounded until {@link #end} is called, and all
 * source replicas then stop at the same batch. Thread-safe.
 */
public final class SourceLimit {
  private long furthest;
  private boolean isEnding;

  /**
   * Returns whether a source replica may send the batch with the given number, which is false only
   * past the end of the log. Each replica must call this with consecutive numbers.
   */
  public synchronized boolean mayEmit(long batch) {
    if (isEnding && batch > furthest) {
      return false;
    }
    furthest = Math.max(furthest, batch);
    return true;
  }

  /**
   * Calls the action with the number of the first batch that no replica has reached yet. No replica
   * can send that batch until the action returns.
   */
  public synchronized void beforeNext(LongConsumer action) {
    action.accept(furthest + 1);
  }

  /**
   * Ends the log at the highest batch that any replica has reached, and returns that batch's
   * number.
   */
  public synchronized long end() {
    isEnding = true;
    return furthest;
  }
}
