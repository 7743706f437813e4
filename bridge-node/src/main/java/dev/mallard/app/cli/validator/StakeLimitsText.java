package dev.mallard.app.cli.validator;

import dev.mallard.config.input.Amounts;
import dev.mallard.evm.validator.BondPlan;
import dev.mallard.evm.validator.EpochOutlook;
import dev.mallard.evm.validator.EpochOutlook.Member;
import dev.mallard.evm.validator.StakeLimits;
import java.io.IOException;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes a StakeRegistry's limits to validator operators: the minimum total stake of an epoch
 * (the stake floor), the cap on newly bonded stake per period, and whether the administrator must
 * admit new validators.
 */
final class StakeLimitsText {
  private static final MathContext DISPLAY_PRECISION = new MathContext(6, RoundingMode.DOWN);

  /** Amounts are shown in wei if all stakes and bonds are below this value, as on test chains. */
  private static final BigInteger WEI_DISPLAY_THRESHOLD = BigInteger.TEN.pow(12);

  private final EpochOutlook outlook;
  private final boolean isInWei;

  StakeLimitsText(EpochOutlook outlook) {
    this.outlook = outlook;
    this.isInWei = isInWei(outlook);
  }

  static boolean isInWei(EpochOutlook outlook) {
    return outlook.members().stream()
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
            : "Stake floor: no epoch begins with less than " + amount(limits.floor()) + ".");
    if (outlook.epoch() > 0 && outlook.stayingStake().compareTo(limits.floor()) < 0) {
      lines.add(
          "Only "
              + amount(outlook.stayingStake())
              + " remain, so this epoch lasts until more is bonded.");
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
    return lines;
  }

  private String cap(StakeLimits.Cap cap) {
    return "New stake is capped at "
        + amount(cap.allowance())
        + " in "
        + period(cap.period())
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
  List<String> explain(BondPlan plan, Member member, BigInteger wanted) throws IOException {
    String cap = outlook.limits().flatMap(StakeLimits::cap).map(this::cap).orElse("");
    return switch (plan) {
      case BondPlan.Whole _ -> List.of();
      case BondPlan.Part part ->
          List.of(
              cap,
              (part.bond().equals(member.bonded())
                      ? "The bond stays at "
                      : "This brings the bond to ")
                  + amount(part.bond())
                  + ", of the "
                  + amount(wanted)
                  + " requested.",
              "Repeat the command to top it up. The allowance will cover the rest, or be fully"
                  + " refilled, no earlier than "
                  + part.moreAt()
                  + ".");
      case BondPlan.NotYet wait ->
          throw new IOException(
              cap
                  + " Joining requires at least "
                  + amount(wait.minimum())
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
  Optional<String> exitWarning(Member member) {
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
                + amount(rest)
                + " remain, below the stake floor of "
                + amount(floor)
                + ". No epoch can begin until more is bonded: this node must keep validating, and"
                + " the bridge stops when the present validator set expires.");
  }

  private String amount(BigInteger wei) {
    return isInWei ? wei + " wei" : Amounts.ofWei(wei, DISPLAY_PRECISION) + " native tokens";
  }

  /** Formats a duration in days if it is a whole number of days, and otherwise in seconds. */
  static String period(Duration time) {
    if (!time.equals(Duration.ofDays(time.toDays()))) {
      return time.toSeconds() + " s";
    }
    return time.toDays() == 1 ? "1 day" : time.toDays() + " days";
  }
}
