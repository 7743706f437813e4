package dev.mallard.family.pause;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.util.Optional;

/** A family's operations for pausing and resuming the traffic with other chains. */
public interface Pauses {
  /** Returns whether each {@link Part} has its own switch. Otherwise one switch stops all parts. */
  boolean hasSeparateSwitches();

  /** Returns empty if {@code TokenBridge.prolongPause} is an ordinary call of the contract. */
  default Optional<Holds> holds() {
    return Optional.empty();
  }

  /** Connects to a chain. A key without an account there is not its guardian. */
  PauseSession open(ChainDescriptor chain, AccountKey key) throws IOException;
}
