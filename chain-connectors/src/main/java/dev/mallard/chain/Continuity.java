package dev.mallard.chain;

/**
 * Tells whether the chain heads that a connector read most recently descend from the finalized
 * blocks that its bridge node saw earlier.
 */
public sealed interface Continuity {

  /**
   * The connector does not check whether new chain heads descend from earlier finalized blocks. A
   * stream that was halted because a finalized block changed therefore stays halted until the node
   * restarts.
   */
  record Untracked() implements Continuity {}

  /**
   * The most recently read chain heads descend from the finalized blocks that the node saw earlier.
   */
  record Confirmed() implements Continuity {}

  /**
   * The RPC endpoints have not yet reached the height of the finalized block that the node has
   * stored, so it is unknown whether their chain contains that block.
   */
  record Unreached() implements Continuity {}

  /** The endpoints report a different block at the height of a known finalized block. */
  record Replaced(BlockRef expected, BlockRef found) implements Continuity {}

  /**
   * Returns whether the most recently read chain heads may be on a different fork than the
   * finalized blocks that the node saw earlier. If so, the node must not store any state read at
   * those heads.
   */
  default boolean isInDoubt() {
    return this instanceof Unreached || this instanceof Replaced;
  }
}
