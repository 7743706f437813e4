package dev.mallard.chain;

/**
 * Whether the heads that a connector read last continue the finalized chain that its node knows.
 */
public sealed interface Continuity {

  /** The connector does not compare them. A halt for a reorg then lasts until a restart. */
  record Untracked() implements Continuity {}

  /** They continue it. */
  record Confirmed() implements Continuity {}

  /** The endpoints' chain ends before the node's stored block, so they cannot be compared yet. */
  record Unreached() implements Continuity {}

  /** The endpoints have another block in the place of a finalized one. */
  record Replaced(BlockRef expected, BlockRef found) implements Continuity {}

  /** Whether those heads may be of another chain, so that nothing read at them may be stored. */
  default boolean isInDoubt() {
    return this instanceof Unreached || this instanceof Replaced;
  }
}
