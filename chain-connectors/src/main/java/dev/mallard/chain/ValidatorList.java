package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Reads a chain's validator sets from the chain itself. Calls block, and a failed call may succeed
 * when retried.
 */
public interface ValidatorList {
  /** Returns the current epoch's validators and their network endpoints. */
  Registry read() throws IOException;

  /** Returns the validator set of the given epoch. */
  StakeTable table(Epoch epoch) throws IOException;

  /**
   * Returns the end of the trusting period of an epoch's validator set ([EPOCH-5]), or empty if it
   * is unknown.
   */
  default Optional<Instant> trustedUntil(Epoch epoch) throws IOException {
    return Optional.empty();
  }

  /** Returns whether the key is registered to validate, or still has stake bonded. */
  boolean isBonded(BridgeAddress key) throws IOException;
}
