package dev.mallard.chain;

/**
 * Tells whether the heads that a connector read last extend the finalized chain that its node
 * knows.
 */
public sealed interface Continuity {

  /**
   * The connector does not compare heads with known blocks. A halt for a reorg then lasts until a
   * restart.
   */
  record Untracked() implements Continuity {}

  /** The heads extend the known finalized chain. */
  record Confirmed() implements Continuity {}

  /**
   * The endpoints' chain ends before the node's stored block, so the two cannot be compared yet.
   */
  record Unreached() implements Continuity {}

  /** The endpoints report a different block at the height of a known finalized block. */
  record Replaced(BlockRef expected, BlockRef found) implements Continuity {}

  /**
   * Returns whether the heads may belong to another chain, in which case nothing read at them may
   * be stored.
   */
  default boolean isInDoubt() {
    return this instanceof Unreached || this instanceof Replaced;
  }
}
