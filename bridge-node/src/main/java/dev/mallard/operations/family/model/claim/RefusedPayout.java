package dev.mallard.operations.family.model.claim;

import dev.mallard.operations.family.model.Plan;
import java.time.Instant;

/**
 * What an account can do about a route's due payout that the token or the recipient refuses. Only
 * the recipient cancels at once, so that a sender cannot take back a payment during a short pause.
 */
public sealed interface RefusedPayout {
  /** The plan cancels the payout. */
  record Cancellable(Plan plan) implements RefusedPayout {}

  /** The plan only records the refusal, which starts the wait of seven days. */
  record Unrecorded(Plan plan) implements RefusedPayout {}

  /** Only the recipient can cancel the payout before a time. */
  record Protected(Instant until) implements RefusedPayout {}
}
