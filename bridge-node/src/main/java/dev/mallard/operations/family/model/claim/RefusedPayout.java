package dev.mallard.operations.family.model.claim;

import dev.mallard.operations.family.model.Plan;
import java.time.Instant;

/**
 * What an account can do about a token route's payout that is due, but that the token or the
 * recipient refuses. Only the recipient can cancel it at once. Other accounts must wait, so that a
 * sender cannot take back a payment during a short pause.
 */
public sealed interface RefusedPayout {
  /** The plan cancels the payout. */
  record Cancellable(Plan plan) implements RefusedPayout {}

  /**
   * The plan only records on chain that the payout is refused. That starts the seven days after
   * which this account may cancel the payout.
   */
  record Unrecorded(Plan plan) implements RefusedPayout {}

  /** Until the given time, only the recipient can cancel the payout. */
  record Protected(Instant until) implements RefusedPayout {}
}
