package dev.mallard.chain.evm;

import java.math.BigInteger;
import java.util.Optional;

/** Which fees to offer, and how to raise them. Pure. */
record FeePolicy(FeeOptions options) {
  /** Stands for a fee bound that is not configured. */
  static final BigInteger UNBOUNDED = BigInteger.TWO.pow(128);

  /** Without a configured bound, bumps end at this multiple of a first offer, or at 500 gwei. */
  private static final BigInteger PRICE_TIMES_MAX = BigInteger.TEN;

  /** Where the search for an unstated minimum tip starts: 0.001 gwei. */
  private static final BigInteger TIP_STEP_MIN = BigInteger.TEN.pow(6);

  /** A bump adds a 32nd of the price to the tip at least: an eighth of a few wei moves nothing. */
  private static final int TIP_STEP_SHIFT = 5;

  private static final BigInteger EIGHT = BigInteger.valueOf(8);
  private static final BigInteger NINE = BigInteger.valueOf(9);

  /**
   * Headroom for the base fee to double, and a tip within the configured bounds.
   *
   * @param tipSuggested by the RPC, which may say anything
   */
  Fees suggest(BigInteger baseFee, BigInteger tipSuggested) {
    return offer(baseFee.shiftLeft(1), tipSuggested);
  }

  /** Headroom for one block only: a legacy transaction pays all of it, and RPCs cap the total. */
  Fees lean(BigInteger baseFee, BigInteger tipSuggested) {
    return offer(baseFee.multiply(NINE).divide(EIGHT), tipSuggested);
  }

  private Fees offer(BigInteger baseFeeMax, BigInteger tipSuggested) {
    BigInteger tip = tipSuggested.max(options.priorityFeeMin()).min(options.priorityFeeMax());
    BigInteger feePerGas = baseFeeMax.add(tip).min(options.feePerGasMax());
    return new Fees(tip.min(feePerGas), feePerGas);
  }

  /**
   * Fees that replace a transaction: an eighth more than before at least (pools want a tenth), and
   * what the chain asks now. Empty once the maximum does not allow that, and where gas is free:
   * GoQuorum refuses any other price than zero.
   */
  Optional<Fees> raise(Fees before, Fees now) {
    BigInteger least = anEighthMore(before.feePerGas());
    if (least.compareTo(max(now)) > 0 || before.max(now).feePerGas().signum() == 0) {
      return Optional.empty();
    }
    BigInteger tip =
        anEighthMore(before.priorityFee())
            .max(now.priorityFee())
            .max(before.priorityFee().add(now.feePerGas().shiftRight(TIP_STEP_SHIFT)));
    BigInteger bounded = least.max(now.feePerGas()).min(max(now));
    return Optional.of(new Fees(tip.min(bounded), bounded));
  }

  /** Twice the tip, for a pool whose minimum is above its own suggestion; empty at the maximum. */
  Optional<Fees> doubleTip(Fees refused, Fees now) {
    BigInteger step =
        refused.priorityFee().max(TIP_STEP_MIN).max(now.feePerGas().shiftRight(TIP_STEP_SHIFT));
    BigInteger feePerGas = refused.feePerGas().add(step).min(max(now)).max(refused.feePerGas());
    Fees more = new Fees(refused.priorityFee().add(step).min(feePerGas), feePerGas);
    return more.equals(refused) ? Optional.empty() : Optional.of(more);
  }

  /** The highest fee per gas that is offered while the chain asks for {@code now}. */
  private BigInteger max(Fees now) {
    return options.feePerGasMax().equals(UNBOUNDED)
        ? now.feePerGas().multiply(PRICE_TIMES_MAX).max(FeeOptions.DEFAULT.feePerGasMax())
        : options.feePerGasMax();
  }

  private static BigInteger anEighthMore(BigInteger fee) {
    return fee.multiply(NINE).add(EIGHT).divide(EIGHT);
  }
}
