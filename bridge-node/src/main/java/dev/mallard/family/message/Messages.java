package dev.mallard.family.message;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;

/** A family's operations for finding and counting messages. */
public interface Messages {
  /** Connects to a chain. */
  MessageReader open(ChainDescriptor chain) throws IOException;

  /** Returns whether the Inbox can accept an entry without settling it ([AVM-3]). */
  boolean defersExecution();

  /**
   * Returns the longest payload that the Inbox can repeat in an answer, or empty if it repeats all.
   * It reports the failure of a longer message by a cancellation ([AVM-4]).
   */
  OptionalInt answeredBytesMax();

  /** Returns the ERC-7786 gateway that a chain file names. */
  default Optional<BridgeAddress> gateway(ChainDescriptor chain) {
    return Optional.empty();
  }
}
