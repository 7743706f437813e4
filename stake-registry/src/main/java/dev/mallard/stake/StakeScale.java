package dev.mallard.stake;

import java.math.BigInteger;

/**
 * Converts the stakes of two RSMs to common units. Each RSM's stakes are multiplied so that both
 * totals become the least common multiple of Δ_s and Δ_r, the total stakes of the senders and the
 * receivers ([SCHED-3]). Scaled stakes may need 512 bits, so they are {@code BigInteger}s rather
 * than {@code Stake}s.
 *
 * @param total lcm(Δ_s, Δ_r), the total stake of either RSM in common units
 * @param senderFactor the multiplier for senders' stakes, total / Δ_s
 * @param receiverFactor the multiplier for receivers' stakes, total / Δ_r
 */
public record StakeScale(BigInteger total, BigInteger senderFactor, BigInteger receiverFactor) {

  /** Returns the smallest scale that makes the totals of the two validator sets equal. */
  public static StakeScale between(StakeTable senders, StakeTable receivers) {
    BigInteger ofSenders = senders.total().units();
    BigInteger ofReceivers = receivers.total().units();
    BigInteger shared = ofSenders.gcd(ofReceivers);
    BigInteger senderFactor = ofReceivers.divide(shared);
    return new StakeScale(ofSenders.multiply(senderFactor), senderFactor, ofSenders.divide(shared));
  }

  /**
   * Converts a source replica's stake to the common units in which both RSMs have the same total
   * stake.
   */
  public BigInteger ofSender(Stake stake) {
    return stake.units().multiply(senderFactor);
  }

  /**
   * Converts a destination replica's stake to the common units in which both RSMs have the same
   * total stake.
   */
  public BigInteger ofReceiver(Stake stake) {
    return stake.units().multiply(receiverFactor);
  }
}
