package dev.mallard.operations.family.model.transfer;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The destination's part of a transfer's quote. Amounts are in the destination's unit.
 *
 * @param token the token that the recipient gets
 * @param tokenText that token as the chain's users write it; empty if they write it in hex
 * @param precision empty if the token has all decimals of its origin
 * @param isPaused whether a pause delays arrivals
 * @param limit the rate limit on payouts, if there is one
 * @param canDelay whether one more payout can wait for the rate limit ([AVM-8])
 * @param isCalled whether the recipient's code is called, so that the payout cannot wait
 * @param trust the destination's trust in the source's validator set
 */
public record Inbound(
    BridgeAddress token,
    Optional<String> tokenText,
    Optional<Precision> precision,
    BigInteger received,
    boolean isPaused,
    Optional<LimitBucket> limit,
    boolean canDelay,
    boolean isCalled,
    SetTrust trust,
    Payment payment) {
  /** The decimals of a wrapped token, and how many more it has on its origin chain. */
  public record Precision(int decimals, int dropped, String symbol) {}

  /**
   * The recipient's present balance, and the obstacles to paying it.
   *
   * @param gasNeeded the native tokens with which the recipient could send the tokens back, if it
   *     has fewer
   * @param gasFailure why the need for gas is unknown, if it is
   */
  public record Payment(
      Optional<BigInteger> balance,
      List<Finding> warnings,
      Optional<BigInteger> gasNeeded,
      Optional<IOException> gasFailure) {
    public Payment(Optional<BigInteger> balance, List<Finding> warnings) {
      this(balance, warnings, Optional.empty(), Optional.empty());
    }
  }
}
