package dev.mallard.chain.evm;

/** Determines what a command does when another transaction of its account has the same nonce. */
public enum Contention {
  /** The call must not execute twice, so its nonce counts as taken only in a final block. */
  ONCE,
  /**
   * Like {@link #ONCE}. When the other transaction is in a block, the wait is extended to 30
   * minutes, so that this block can become final.
   */
  AWAIT_FINALITY,
  /** A second execution would do no harm, so the nonce counts as taken in any block. */
  REPEATABLE,
  /**
   * Like {@link #REPEATABLE}, and the fees double until they replace a pooled transaction. Once a
   * pool has accepted the call they no longer do, so two urgent calls do not take turns.
   */
  URGENT
}
