package dev.mallard.bridge.family.model.route;

import java.time.Instant;
import java.util.Optional;

/**
 * The present conditions for the release of a route's waiting payout or refund.
 *
 * @param readyAt when it may be released; empty while it awaits the verifier's confirmation
 */
public record RouteHold(boolean isPaused, Optional<Instant> readyAt) {}
