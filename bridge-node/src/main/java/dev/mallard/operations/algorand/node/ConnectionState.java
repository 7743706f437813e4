package dev.mallard.operations.algorand.node;

import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.model.UnixTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of an Algorand deployment's connection with one remote chain.
 *
 * @param trustedUntil the end of the remote validator set's trusting period
 * @param blockTime the time that the applications see, which lags after a halt
 */
record ConnectionState(
    StreamBox outgoing, Instant trustedUntil, Instant blockTime, Instant wallTime) {
  /** Converts an unsigned time from an application. */
  static Instant time(long seconds) {
    return Instant.ofEpochSecond(UnixTime.capped(seconds));
  }

  /** Returns the end of the current pause, which stops both directions. */
  Optional<Instant> pausedUntil() {
    return Optional.of(time(outgoing.pausedUntil())).filter(blockTime::isBefore);
  }

  /** Returns the end of the administrator's current hold, which stops payouts and deposits. */
  Optional<Instant> heldUntil() {
    return Optional.of(time(outgoing.holdEnd())).filter(blockTime::isBefore);
  }

  /**
   * Returns the expiry of the newest local validator set that the remote chain has confirmed, if
   * that time has passed. The Outbox refuses deposits from then on.
   */
  Optional<Instant> ownSetExpiredAt() {
    return outgoing.confirmedEnd() == 0
        ? Optional.empty()
        : Optional.of(time(outgoing.confirmedEnd())).filter(blockTime::isAfter);
  }

  /**
   * Returns whether the remote validator set expires within the period, by block time or by wall
   * time. Both count, because the Inbox uses the block's time, and nodes use their own clocks.
   */
  boolean expiresWithin(Duration period) {
    return trustedUntil.isBefore(blockTime.plus(period))
        || trustedUntil.isBefore(wallTime.plus(period));
  }

  boolean isExpired() {
    return expiresWithin(Duration.ZERO);
  }
}
