package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.evm.FeeOptions;
import java.math.BigInteger;
import java.util.Optional;

/** Computes the fees of new transactions and of replacements. All methods are pure functions. */
public record FeePolicy(FeeOptions options) {
  /** The value that stands for a fee bound that is not configured. */
  public static final BigInteger UNBOUNDED = BigInteger.TWO.pow(128);

  /**
   * Without a configured bound, fee bumps stop at this multiple of the currently suggested fee, or
   * at 500 gwei if that is more.
   */
  private static final BigInteger PRICE_MULTIPLE_MAX = BigInteger.TEN;

  /**
   * The smallest amount, 0.001 gwei, by which the tip is raised after a pool has refused a
   * transaction as underpriced.
   */
  private static final BigInteger TIP_STEP_MIN = BigInteger.TEN.pow(6);

  /**
   * As far as the fee cap allows, a fee bump raises the tip by at least 1/32 of the suggested fee
   * per gas. That fraction is computed as a right shift by this many bits. A purely proportional
   * increase would be negligible for a tip of a few wei.
   */
  private static final int TIP_STEP_SHIFT = 5;

  private static final BigInteger EIGHT = BigInteger.valueOf(8);
  private static final BigInteger NINE = BigInteger.valueOf(9);

  /**
   * Returns the fees of a new transaction: headroom for the base fee to double, plus a tip within
   * the configured bounds.
   *
   * @param tipSuggested the endpoint's suggestion, which is untrusted
   */
  Fees suggest(BigInteger baseFee, BigInteger tipSuggested) {
    return offer(baseFee.shiftLeft(1), tipSuggested);
  }

  /**
   * Returns fees with headroom for only one block's base fee increase. They suit legacy
   * transactions, which pay their full gas price, and endpoints that cap the total fee.
   */
  Fees suggestMinimal(BigInteger baseFee, BigInteger tipSuggested) {
    return offer(baseFee.multiply(NINE).divide(EIGHT), tipSuggested);
  }

  private Fees offer(BigInteger baseFeeMax, BigInteger tipSuggested) {
    BigInteger tip = tipSuggested.max(options.priorityFeeMin()).min(options.priorityFeeMax());
    BigInteger feePerGas = baseFeeMax.add(tip).min(options.feePerGasMax());
    return new Fees(tip.min(feePerGas), feePerGas);
  }

  /**
   * Returns the fees of a replacement transaction: at least 1/8 above the previous fees (pools
   * require 10 %), and at least the currently suggested fees. Returns empty if the maximum fee does
   * not allow that, or if gas is free, since GoQuorum then refuses any price other than zero.
   */
  Optional<Fees> raise(Fees previous, Fees suggested) {
    BigInteger least = increaseByOneEighth(previous.feePerGas());
    if (least.compareTo(max(suggested)) > 0 || previous.max(suggested).feePerGas().signum() == 0) {
      return Optional.empty();
    }
    BigInteger tip =
        increaseByOneEighth(previous.priorityFee())
            .max(suggested.priorityFee())
            .max(previous.priorityFee().add(suggested.feePerGas().shiftRight(TIP_STEP_SHIFT)));
    BigInteger bounded = least.max(suggested.feePerGas()).min(max(suggested));
    return Optional.of(new Fees(tip.min(bounded), bounded));
  }

  /**
   * Returns fees with the tip at least doubled, up to the maximum fee, for a pool that has refused
   * a transaction as underpriced: its minimum tip may be higher than the tip that its endpoint
   * suggests. Returns empty if the fees cannot rise further.
   *
   * @param withMinimum the suggested fees including a possible minimum price. They determine only
   *     the maximum fee
   */
  Optional<Fees> doubleTip(Fees refused, Fees suggested, Fees withMinimum) {
    BigInteger step =
        refused
            .priorityFee()
            .max(TIP_STEP_MIN)
            .max(suggested.feePerGas().shiftRight(TIP_STEP_SHIFT));
    BigInteger feePerGas =
        refused.feePerGas().add(step).min(max(withMinimum)).max(refused.feePerGas());
    Fees more = new Fees(refused.priorityFee().add(step).min(feePerGas), feePerGas);
    return more.equals(refused) ? Optional.empty() : Optional.of(more);
  }

  /**
   * Returns higher fees with which to try again to replace a pooled transaction whose fees are
   * unknown, or empty if the fees cannot rise. The tip and the fee cap both double, because geth
   * compares each of them. The tip rises by at least 1/8 of the suggested fee, because Besu
   * compares the sum of base fee and tip.
   *
   * @param affordable the highest fee per gas that the account can pay
   */
  Optional<Fees> doubleBoth(Fees refused, Fees suggested, BigInteger affordable) {
    BigInteger bound = max(suggested).min(affordable);
    if (refused.feePerGas().signum() == 0 || refused.feePerGas().compareTo(bound) > 0) {
      return Optional.empty();
    }
    BigInteger step =
        refused.priorityFee().max(TIP_STEP_MIN).max(suggested.feePerGas().divide(EIGHT));
    BigInteger feePerGas = refused.feePerGas().add(refused.feePerGas().max(step)).min(bound);
    Fees more = new Fees(refused.priorityFee().add(step).min(feePerGas), feePerGas);
    return more.equals(refused) ? Optional.empty() : Optional.of(more);
  }

  /** Returns the highest fee per gas that may be offered, given the currently suggested fees. */
  private BigInteger max(Fees suggested) {
    return options.feePerGasMax().equals(UNBOUNDED)
        ? suggested.feePerGas().multiply(PRICE_MULTIPLE_MAX).max(FeeOptions.DEFAULT.feePerGasMax())
        : options.feePerGasMax();
  }

  private static BigInteger increaseByOneEighth(BigInteger fee) {
    return fee.multiply(NINE).add(EIGHT).divide(EIGHT);
  }
}
