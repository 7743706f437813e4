package dev.mallard.operations.flow.validator;

import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.deploy.RuleText;
import dev.mallard.operations.family.model.validator.BondPlan;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import dev.mallard.operations.family.model.validator.StakeLimits;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes a StakeRegistry's limits to validator operators: the minimum total stake of an epoch
 * (the stake floor), the cap on newly bonded stake per period, and whether the administrator must
 * admit new validators.
 */
public final class StakeLimitsText {

  /** Amounts are shown in wei if all stakes and bonds are below this value, as on test chains. */
  private static final BigInteger WEI_DISPLAY_THRESHOLD = BigInteger.TEN.pow(12);

  /** The weight that the QBFT adapters give each validator. */
  private static final BigInteger EQUAL_WEIGHT = BigInteger.TEN.pow(18);

  private final EpochOutlook outlook;
  private final boolean isInWei;

  public StakeLimitsText(EpochOutlook outlook) {
    this.outlook = outlook;
    this.isInWei = isInWei(outlook);
  }

  static boolean isInWei(EpochOutlook outlook) {
    return !outlook.traits().currency().hasFewDecimals()
        && outlook.members().stream()
            .allMatch(
                member -> member.stake().max(member.bonded()).compareTo(WEI_DISPLAY_THRESHOLD) < 0);
  }

  /**
   * Returns the lines about stake limits that {@code mallard validator status} prints; empty for
   * version 1 contracts, which have no such limits.
   */
  List<String> lines() {
    if (outlook.limits().isEmpty()) {
      return List.of();
    }
    StakeLimits limits = outlook.limits().get();
    List<String> lines = new ArrayList<>();
    lines.add(
        limits.floor().signum() == 0
            ? "Stake floor: half of the first epoch's stake."
            : "Stake floor: no epoch begins with "
                + (outlook.hasEqualWeights() ? "fewer than " : "less than ")
                + amount(limits.floor())
                + ".");
    if (outlook.epoch() > 0 && outlook.stayingStake().compareTo(limits.floor()) < 0) {
      lines.add(
          "Only "
              + remaining(outlook.stayingStake())
              + ", so this epoch lasts until "
              + moreStake()
              + ".");
    }
    if (outlook.epoch() > 0) {
      lines.add(limits.cap().map(this::cap).orElse("New stake is not capped."));
    }
    lines.add(
        limits.needsAdmission()
            ? "Admission: once the first epoch has begun, the administrator admits each new owner."
            : "Admission: not needed.");
    outlook
        .endWithoutOfflineValidators()
        .ifPresent(time ->
            lines.add(
                "At least 1/3 of the stake sends no heartbeats. The other validators can end the"
                    + " epoch without it, but not before "
                    + time
                    + "."));
    return List.copyOf(lines);
  }

  private String cap(StakeLimits.Cap cap) {
    return "New stake is capped at "
        + amount(cap.allowance())
        + " in "
        + RuleText.duration(cap.period())
        + ", for all owners together; the allowance now covers "
        + amount(cap.available())
        + ".";
  }

  /**
   * Returns lines that explain why the cap on new stake lets a validator bond only a part of {@code
   * wanted} now; empty if it can bond the whole amount.
   *
   * @throws IOException if the cap prevents the validator from joining now
   */
  public List<String> explain(BondPlan plan, Member member, BigInteger wanted) throws IOException {
    String cap = outlook.limits().flatMap(StakeLimits::cap).map(this::cap).orElse("");
    return switch (plan) {
      case BondPlan.Whole _ -> List.of();
      case BondPlan.Part part ->
          List.of(
              cap,
              (part.bond().equals(member.bonded())
                      ? "The bond stays at "
                      : "This brings the bond to ")
                  + exact(part.bond())
                  + ", of the "
                  + exact(wanted)
                  + " requested.",
              "Repeat the command to top it up. The allowance will cover the rest, or be fully"
                  + " refilled, no earlier than "
                  + part.moreAt()
                  + ".");
      case BondPlan.NotYet wait ->
          throw new IOException(
              cap
                  + " Joining requires at least "
                  + exact(wait.minimum())
                  + ": repeat the command, not before "
                  + wait.possibleAt());
      case BondPlan.TooLarge _ ->
          throw new IOException(
              cap
                  + " The bond of "
                  + amount(member.bonded())
                  + " is too large to rejoin at once: withdraw it after the unbonding period, and"
                  + " join again");
    };
  }

  /**
   * Returns a warning if the validator's exit would leave the remaining stake below the minimum
   * total that the StakeRegistry requires to begin a new epoch.
   */
  public Optional<String> exitWarning(Member member) {
    if (outlook.epoch() == 0 || !member.isListed()) {
      return Optional.empty();
    }
    BigInteger rest =
        outlook
            .stayingStake()
            .subtract(outlook.isStaying(member) ? member.bonded() : BigInteger.ZERO);
    return outlook
        .limits()
        .map(StakeLimits::floor)
        .filter(floor -> rest.compareTo(floor) < 0)
        .map(floor ->
            "Warning: without this validator "
                + remaining(rest)
                + ", below the stake floor of "
                + amount(floor)
                + ". No epoch can begin until "
                + moreStake()
                + ": this node must keep validating, and"
                + " the bridge stops when the present validator set expires.");
  }

  private String remaining(BigInteger units) {
    boolean isSingular = outlook.hasEqualWeights() && validatorCount(units).equals(BigInteger.ONE);
    return amount(units) + (isSingular ? " remains" : " remain");
  }

  private String moreStake() {
    if (outlook.hasEqualWeights()) {
      return "more validators join";
    }
    return outlook.hasStakingModule() ? "more stake joins" : "more is bonded";
  }

  /** Returns how many validators of equal weight it takes to reach the given total. */
  private static BigInteger validatorCount(BigInteger units) {
    return units.add(EQUAL_WEIGHT).subtract(BigInteger.ONE).divide(EQUAL_WEIGHT);
  }

  /** Formats an amount to be bonded, which is never rounded. */
  private String exact(BigInteger units) {
    return outlook.hasEqualWeights() ? amount(units) : outlook.traits().currency().exact(units);
  }

  private String amount(BigInteger units) {
    if (outlook.hasEqualWeights()) {
      BigInteger count = validatorCount(units);
      return count + (count.equals(BigInteger.ONE) ? " validator" : " validators");
    }
    Currency currency = outlook.traits().currency();
    return isInWei && units.compareTo(WEI_DISPLAY_THRESHOLD) < 0
        ? units + " wei"
        : AmountText.detailed(currency, units) + " " + currency.label();
  }
}
