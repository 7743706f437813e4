package dev.mallard.evm.deploy;

import dev.mallard.config.Amounts;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What a chain's StakeRegistry keeps to permanently.
 *
 * @param stakePlace where the validators' stake is
 * @param bondMin least stake that counts, in wei
 * @param validatorsMax places in a stake table: each other chain must store it in one transaction
 * @param epochMin how long an epoch lasts at the least; to a second
 * @param epochMax after which one may end though nothing has changed; to a second
 * @param table how long other chains trust an epoch's validators ([EPOCH-5]); to a second
 * @param evidence how long a bond is kept once no other chain trusts its key; to a second
 */
public record RegistryRules(
    StakePlace stakePlace,
    BigInteger bondMin,
    int validatorsMax,
    Duration epochMin,
    Duration epochMax,
    Duration table,
    Duration evidence) {
  /** In most staking modules stake is free so long after it was undelegated. */
  public static final Duration UNBONDING_USUAL = Duration.ofDays(21);

  /** With less, a pause of a week would outlast a stake table. */
  public static final Duration UNBONDING_MIN = Duration.ofDays(14);

  /** The registry takes no more. */
  static final Duration TABLE_MAX = Duration.ofDays(30);

  private static final Duration EVIDENCE_MAX = Duration.ofDays(7);
  private static final int PLACES = 100;
  private static final Duration EPOCH_MIN = Duration.ofHours(6);

  /** Where stake may be. */
  public enum StakePlace {
    /** Validators bond native tokens in the StakeRegistry. */
    REGISTRY,
    /** A Cosmos chain's staking module holds it. */
    STAKING_MODULE
  }

  /** For chains with real value, where validators bond. */
  public static RegistryRules usual(BigInteger bondMin) {
    return new RegistryRules(
        StakePlace.REGISTRY,
        bondMin,
        PLACES,
        EPOCH_MIN,
        Duration.ofDays(7),
        TABLE_MAX,
        EVIDENCE_MAX);
  }

  /**
   * For chains with a staking module. No chain may trust keys that have unbonded: a table's life
   * and the time for evidence are together a twelfth shorter than the unbonding, because the
   * registry hears of it an hour late.
   *
   * @param unbonding how long the module holds stake that was undelegated
   */
  public static RegistryRules withStakingModule(BigInteger bondMin, Duration unbonding) {
    if (unbonding.compareTo(UNBONDING_MIN) < 0) {
      throw new IllegalArgumentException(
          "an unbonding time of "
              + unbonding.toDays()
              + " days is too short: other chains could not trust validators for long enough; "
              + UNBONDING_MIN.toDays()
              + " are needed, or bonds in the StakeRegistry");
    }
    Duration table = Collections.min(List.of(unbonding.multipliedBy(2).dividedBy(3), TABLE_MAX));
    return new RegistryRules(
        StakePlace.STAKING_MODULE,
        bondMin,
        PLACES,
        EPOCH_MIN,
        table.dividedBy(7),
        table,
        Collections.min(List.of(unbonding.dividedBy(4), EVIDENCE_MAX)));
  }

  /** All of them, in words. */
  List<String> describe() {
    return List.of(
        (stakePlace == StakePlace.REGISTRY
                ? "validators bond in the StakeRegistry"
                : "the staking module holds the stake")
            + ", at least "
            + Amounts.ofWei(bondMin)
            + " each, and at most "
            + validatorsMax
            + " are in a set",
        "an epoch lasts " + Safeguards.words(epochMin) + " to " + Safeguards.words(epochMax),
        "the trusting period is "
            + Safeguards.words(table)
            + ", and a validator stays slashable for "
            + Safeguards.words(evidence)
            + " more");
  }

  /** Which of a registry's delays are shorter than {@code mallard deploy} sets; a sentence each. */
  static List<String> shortened(StakePlace place, Duration epochMin, Duration evidence) {
    List<String> lines = new ArrayList<>();
    if (epochMin.compareTo(EPOCH_MIN) < 0) {
      lines.add("new stake and council decisions wait only " + Safeguards.words(epochMin));
    }
    if (place == StakePlace.REGISTRY && evidence.compareTo(EVIDENCE_MAX) < 0) {
      lines.add("a departed validator stays slashable for only " + Safeguards.words(evidence));
    }
    return lines.stream().map(line -> line + Safeguards.TESTS_ONLY).toList();
  }
}
