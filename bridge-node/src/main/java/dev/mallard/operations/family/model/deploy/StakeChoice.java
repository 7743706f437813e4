package dev.mallard.operations.family.model.deploy;

import dev.mallard.stake.BridgeAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * The chosen source of the validators' weights. An empty value was not given.
 *
 * @param validatorContract the validator contract of a QBFT chain
 * @param module the operator's own adapter
 * @param validator an operator with stake, with which to test that adapter
 * @param trustingPeriod the trusting period that a permissioned chain has chosen
 */
public record StakeChoice(
    Optional<Place> place,
    Optional<BridgeAddress> validatorContract,
    Optional<BridgeAddress> module,
    Optional<BridgeAddress> validator,
    Optional<Integer> unbondingDays,
    Optional<Duration> trustingPeriod,
    boolean isTestNetwork,
    Optional<Duration> epochMin) {
  /** Where the validators' stake is held. */
  public enum Place {
    BONDS,
    STAKING_MODULE,
    CHAIN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public boolean usesBonds() {
    return place.orElse(Place.BONDS) == Place.BONDS && module.isEmpty();
  }

  /** Throws a usage error if the minimum epoch length exceeds the given maximum. */
  public void requireEpochWithin(Duration epochMax, Feedback feedback) {
    feedback.require(
        epochMin.orElse(epochMax).compareTo(epochMax) <= 0,
        "--epoch-seconds is more than the longest epoch, " + epochMax.toSeconds() + " s");
  }
}
