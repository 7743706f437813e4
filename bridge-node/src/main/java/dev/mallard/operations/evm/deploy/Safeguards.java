package dev.mallard.operations.evm.deploy;

import dev.mallard.operations.family.model.deploy.DefaultRules;
import dev.mallard.operations.family.model.deploy.RuleText;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The deployment parameters that protect holders from administrators and from new stake.
 *
 * @param notice the delay between announcing and replacing a remote validator set, in whole seconds
 * @param stakeFloor the initial minimum for an epoch's total stake, in wei; zero means half of the
 *     first epoch's stake. The StakeRegistry raises it to a quarter of any total stake that stays
 *     for 30 days
 * @param growth the period in which new bonds may increase the stake by a tenth; zero means no cap
 * @param needsAdmission whether only admitted owners may join after the first epoch has begun
 */
public record Safeguards(
    Duration notice, BigInteger stakeFloor, Duration growth, boolean needsAdmission) {
  /** The values that the contracts have unless the deployer sets others. */
  public static final Safeguards DEFAULT =
      new Safeguards(DefaultRules.NOTICE, BigInteger.ZERO, DefaultRules.GROWTH, false);

  /**
   * The end of a warning about a setting that {@code mallard deploy} accepts only with {@code
   * --test-network}.
   */
  static final String NEEDS_TEST_FLAG =
      RuleText.TESTS_ONLY + "; `deploy` allows this only with --test-network";

  /**
   * Returns safeguards for tests, with no cap on new stake and an initial stake floor of 1 wei. The
   * StakeRegistry still raises the floor to a quarter of any total stake that stays for 30 days.
   */
  public static Safeguards forTestNetwork(Duration notice) {
    return new Safeguards(notice, BigInteger.ONE, Duration.ZERO, false);
  }

  boolean hasDefaultStakeRules() {
    return equals(new Safeguards(notice, DEFAULT.stakeFloor, DEFAULT.growth, false));
  }

  String describeNotice() {
    return RuleText.notice(notice);
  }

  String describeStakeRules(
      RegistryRules.StakeLocation location, Function<BigInteger, String> formatStake) {
    boolean usesBonds = location == RegistryRules.StakeLocation.REGISTRY;
    String floor =
        (usesBonds ? "a stake of " : "a total weight of ") + formatStake.apply(stakeFloor);
    return (usesBonds ? RuleText.growth(growth) + "; " : "")
        + RuleText.membership(
            stakeFloor.signum() == 0 ? Optional.empty() : Optional.of(floor), needsAdmission);
  }

  /**
   * Returns a warning if the notice period before a validator set's replacement is shorter than the
   * default, and another if new bonds may raise the stake faster than by default. The latter is not
   * checked with a staking module.
   */
  List<String> describeShortenedDelays(RegistryRules.StakeLocation location) {
    List<String> lines = new ArrayList<>();
    if (isNoticeShort()) {
      lines.add(describeNotice());
    }
    if (location == RegistryRules.StakeLocation.REGISTRY && isGrowthFast()) {
      lines.add(RuleText.growth(growth));
    }
    return lines;
  }

  private boolean isNoticeShort() {
    return notice.compareTo(DEFAULT.notice) < 0;
  }

  private boolean isGrowthFast() {
    return growth.compareTo(DEFAULT.growth) < 0;
  }
}
