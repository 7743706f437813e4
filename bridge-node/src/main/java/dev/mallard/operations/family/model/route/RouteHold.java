package dev.mallard.operations.family.model.route;

import java.time.Instant;
import java.util.Optional;

/** The present state of a token route's payout or refund that could not be paid at once. */
public sealed interface RouteHold {
  /**
   * The route holds the tokens, and releases them under these conditions.
   *
   * @param readyAt when they may be released; empty until the route's verifier account has
   *     confirmed that the transfer is genuine
   */
  record Waiting(boolean isPaused, Optional<Instant> readyAt) implements RouteHold {}

  /** The route has recorded the transfer as paid, refunded or rejected. */
  record Ended() implements RouteHold {}
}
