package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Who validates a chain, as the chain itself tells. Blocks; asking again may help. */
public interface ValidatorList {
  /** The validators of the present epoch, with how to reach them. */
  Registry read() throws IOException;

  /** Who validated in an epoch. */
  StakeTable table(Epoch epoch) throws IOException;

  /** When the trusting period of an epoch's validator set ends ([EPOCH-5]); empty if unknown. */
  default Optional<Instant> trustedUntil(Epoch epoch) throws IOException {
    return Optional.empty();
  }

  /** Whether a key is to validate, or anything is still bonded for it. */
  boolean isBonded(BridgeAddress key) throws IOException;
}
