package dev.mallard.operations.evm.deploy;

import dev.mallard.operations.family.model.deploy.DefaultRules;
import dev.mallard.operations.family.model.deploy.RuleText;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * The permanent parameters of a chain's StakeRegistry. All durations are stored in whole seconds.
 *
 * @param stakeLocation where the validators' stake is held
 * @param bondMin the minimum stake of a validator, in wei
 * @param validatorsMax the maximum size of a validator set; every connected chain must be able to
 *     store a set in one transaction
 * @param epochMin the minimum length of an epoch
 * @param epochMax the age at which an epoch may end even if the validator set has not changed
 * @param trustingPeriod how long other chains trust an epoch's validator set ([EPOCH-5])
 * @param evidencePeriod how long a bond stays slashable once no other chain trusts its key
 */
public record RegistryRules(
    StakeLocation stakeLocation,
    BigInteger bondMin,
    int validatorsMax,
    Duration epochMin,
    Duration epochMax,
    Duration trustingPeriod,
    Duration evidencePeriod) {
  /** The unbonding period of most staking modules. */
  public static final Duration UNBONDING_USUAL = Duration.ofDays(21);

  /**
   * The shortest supported unbonding period. It keeps a validator set's trusting period long enough
   * to outlast a one-week pause.
   */
  public static final Duration UNBONDING_MIN = Duration.ofDays(14);

  /** The shortest unbonding period of a test network. */
  public static final Duration TEST_UNBONDING_MIN = Duration.ofDays(1);

  /** The longest trusting period that the StakeRegistry accepts. */
  static final Duration TRUSTING_PERIOD_MAX = DefaultRules.TRUSTING_PERIOD;

  /** The largest total stake of a validator set, which the StakeRegistry stores in 96 bits. */
  private static final BigInteger TOTAL_MAX = BigInteger.ONE.shiftLeft(96).subtract(BigInteger.ONE);

  /** The contract or module that holds the validators' stake. */
  public enum StakeLocation {
    /** Validators bond native tokens in the StakeRegistry. */
    REGISTRY,
    /** A stake module reports the validators' weights in the chain's own consensus. */
    STAKING_MODULE
  }

  /** Returns the production defaults for a chain whose validators bond in the StakeRegistry. */
  public static RegistryRules defaults(BigInteger bondMin) {
    return new RegistryRules(
        StakeLocation.REGISTRY,
        bondMin,
        DefaultRules.VALIDATORS_MAX,
        DefaultRules.EPOCH_MIN,
        DefaultRules.EPOCH_MAX,
        TRUSTING_PERIOD_MAX,
        DefaultRules.EVIDENCE_PERIOD);
  }

  /**
   * Returns the rules for a chain with a staking module. A validator must stay slashable while
   * other chains trust its key and while evidence can be submitted. The trusting period is
   * therefore at most 2/3 of the unbonding period, and the evidence period at most 1/4. The
   * remainder allows for the registry noticing an undelegation up to one hour late.
   *
   * @param unbonding how long the module holds stake after it was undelegated
   */
  public static RegistryRules withStakingModule(BigInteger bondMin, Duration unbonding) {
    if (unbonding.compareTo(UNBONDING_MIN) < 0) {
      throw new IllegalArgumentException(
          "an unbonding time of "
              + RuleText.duration(unbonding)
              + " is too short for a usable trusting period; "
              + UNBONDING_MIN.toDays()
              + " days are needed. Use bonds in the StakeRegistry, or --test-network if nothing of"
              + " value will cross");
    }
    return forTestNetwork(bondMin, unbonding);
  }

  /**
   * Returns the rules for a permissioned chain, on which nothing is staked. A validator that was
   * removed has nothing to lose, so its key should stop being trusted as early as possible. The
   * trusting period is therefore the shortest supported one, unless {@link #withTrustingPeriod}
   * lengthens it.
   */
  public static RegistryRules permissioned(BigInteger bondMin) {
    return withStakingModule(bondMin, UNBONDING_MIN);
  }

  /**
   * Returns the rules for a test network with a staking module. Unlike {@link #withStakingModule},
   * it accepts an unbonding period as short as one day.
   */
  public static RegistryRules forTestNetwork(BigInteger bondMin, Duration unbonding) {
    if (unbonding.compareTo(TEST_UNBONDING_MIN) < 0) {
      throw new IllegalArgumentException(
          "an unbonding time of "
              + RuleText.duration(unbonding)
              + " is too short even for a test network, which needs 1 day");
    }
    Duration trustingPeriod =
        Collections.min(List.of(unbonding.multipliedBy(2).dividedBy(3), TRUSTING_PERIOD_MAX));
    return new RegistryRules(
        StakeLocation.STAKING_MODULE,
        bondMin,
        DefaultRules.VALIDATORS_MAX,
        Collections.min(List.of(DefaultRules.EPOCH_MIN, trustingPeriod.dividedBy(7))),
        trustingPeriod.dividedBy(7),
        trustingPeriod,
        Collections.min(List.of(unbonding.dividedBy(4), DefaultRules.EVIDENCE_PERIOD)));
  }

  /** Returns these rules with another minimum epoch length. */
  public RegistryRules withEpochMin(Duration length) {
    return new RegistryRules(
        stakeLocation, bondMin, validatorsMax, length, epochMax, trustingPeriod, evidencePeriod);
  }

  /**
   * Returns these rules with a longer trusting period. The epochs keep their length, so the
   * connection can survive a halt that is longer by all of the added time.
   *
   * @throws IllegalArgumentException if the period is shorter than the present one, or longer than
   *     the StakeRegistry accepts
   */
  public RegistryRules withTrustingPeriod(Duration period) {
    if (period.compareTo(trustingPeriod) < 0 || period.compareTo(TRUSTING_PERIOD_MAX) > 0) {
      throw new IllegalArgumentException(
          (period.toDays()
                  + " is not between "
                  + trustingPeriod.plusDays(1).minusSeconds(1).toDays())
              + (" and " + TRUSTING_PERIOD_MAX.toDays()));
    }
    return new RegistryRules(
        stakeLocation, bondMin, validatorsMax, epochMin, epochMax, period, evidencePeriod);
  }

  /** Returns the weight at which the registry caps a validator's stake in a stake module. */
  public BigInteger weightMax() {
    return TOTAL_MAX.divide(BigInteger.valueOf(validatorsMax));
  }

  /** Returns the rules as lines of text for the operator. */
  List<String> describe(Function<BigInteger, String> formatStake) {
    boolean usesBonds = stakeLocation == StakeLocation.REGISTRY;
    return List.of(
        RuleText.validators(usesBonds, formatStake.apply(bondMin), validatorsMax),
        RuleText.epochs(epochMin, epochMax),
        RuleText.trust(usesBonds, trustingPeriod, evidencePeriod));
  }

  /**
   * Returns a warning if the minimum epoch length is shorter than {@code mallard deploy} sets it,
   * and another if the evidence period is. The evidence period is not checked with a staking
   * module.
   */
  static List<String> describeShortenedDelays(
      StakeLocation location, Duration epochMin, Duration evidence) {
    List<String> lines = new ArrayList<>();
    if (epochMin.compareTo(DefaultRules.EPOCH_MIN) < 0) {
      lines.add(
          "new stake and council decisions wait only "
              + RuleText.duration(epochMin)
              + Safeguards.NEEDS_TEST_FLAG);
    }
    if (location == StakeLocation.REGISTRY
        && evidence.compareTo(DefaultRules.EVIDENCE_PERIOD) < 0) {
      lines.add(
          "a departed validator stays slashable for only "
              + RuleText.duration(evidence)
              + RuleText.TESTS_ONLY);
    }
    return List.copyOf(lines);
  }
}
