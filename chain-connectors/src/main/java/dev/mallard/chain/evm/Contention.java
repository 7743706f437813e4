package dev.mallard.chain.evm;

/** Determines what a command does when another transaction of its account has the same nonce. */
public enum Contention {
  /**
   * The command's call must not execute twice. So the command gives its transaction up only when
   * the other transaction has used the nonce in a finalized block.
   */
  ONCE,
  /**
   * Like {@link #ONCE}. When the other transaction is in a block, the wait is extended to 30
   * minutes, so that this block can become final.
   */
  AWAIT_FINALITY,
  /**
   * A second execution of the call would do no harm. So the command gives its transaction up as
   * soon as the other transaction has used the nonce in any block, even one that is not final.
   */
  REPEATABLE,
  /**
   * Like {@link #REPEATABLE}, and if the other transaction is still in a pool, the command doubles
   * its fees until it replaces that transaction. The doubling stops once a pool has accepted the
   * call, so that two urgent calls do not keep replacing each other.
   */
  URGENT
}
