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
   * Returns whether a source replica may emit the given batch. Each replica asks for consecutive
   * batches.
   */
  public synchronized boolean mayEmit(long batch) {
    if (isEnding && batch > furthest) {
      return false;
    }
    furthest = Math.max(furthest, batch);
    return true;
  }

  /** Passes the next batch number to the action before any replica can emit that batch. */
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
