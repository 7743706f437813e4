package dev.mallard.operations.family.model.pause;

import java.time.Instant;
import java.util.Optional;

/**
 * Whether the guardian has paused a contract's traffic with one remote chain.
 *
 * @param until the end of a running pause, unless the contract does not expose it
 * @param heldUntil the end of the administrator's running hold of payouts, on a chain where that is
 *     separate from the pause
 */
public record Pause(boolean isPaused, Optional<Instant> until, Optional<Instant> heldUntil) {
  /**
   * Returns whether the guardian has something to end: a pause, or the administrator's hold of
   * payouts.
   */
  public boolean isActive() {
    return isPaused || heldUntil.isPresent();
  }
}
