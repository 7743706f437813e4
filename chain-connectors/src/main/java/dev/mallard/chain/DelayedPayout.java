package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;

/**
 * An arrival or a refund that waits in the local TokenBridge, or in a token route.
 *
 * @param key the payout's key in the TokenBridge, or its {@link TransferDelay#routeId}
 * @param name the name by which commands take the payout; for a route, its number and the route's
 *     address
 * @param remote the chain whose entry caused the payout
 * @param token the token's address on this chain
 * @param amount in the token's smallest unit
 * @param capacity the capacity of the token's rate limit when the payout was read; zero if it had
 *     no limit
 * @param readyAt the end of the rate limit's delay; in the past if there is none
 * @param block a block whose state includes the payout's cause
 * @param route the route that holds the payout; empty for the TokenBridge
 */
public record DelayedPayout(
    BigInteger key,
    String name,
    RsmId remote,
    BridgeAddress token,
    BigInteger amount,
    BigInteger capacity,
    Instant readyAt,
    long block,
    Optional<BridgeAddress> route) {
  /** Creates a payout of the TokenBridge. */
  public DelayedPayout(
      BigInteger key,
      String name,
      RsmId remote,
      BridgeAddress token,
      BigInteger amount,
      BigInteger capacity,
      Instant readyAt,
      long block) {
    this(key, name, remote, token, amount, capacity, readyAt, block, Optional.empty());
  }

  /** Returns whether only a confirmation by its route's verifier can make the payout due. */
  public boolean awaitsVerifier() {
    return route.isPresent() && readyAt.getEpochSecond() == TransferDelay.AWAITS_VERIFIER_SECONDS;
  }
}
