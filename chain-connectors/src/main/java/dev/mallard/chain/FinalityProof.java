package dev.mallard.chain;

import java.util.Optional;

/**
 * Verifies that a block which a chain's RPC reports as finalized can be accepted as final. Calls
 * block. Thread-safe.
 */
@FunctionalInterface
public interface FinalityProof {
  /** Accepts every block, for a validator that trusts its own chain node's finality. */
  FinalityProof NODE_IS_TRUSTED = head -> Optional.empty();

  /**
   * Returns the reason why the block cannot be accepted as final; empty if its finality is proven.
   *
   * @throws ChainUnavailableException if finality cannot be determined at present
   */
  Optional<String> objection(BlockHead head) throws ChainUnavailableException;
}
