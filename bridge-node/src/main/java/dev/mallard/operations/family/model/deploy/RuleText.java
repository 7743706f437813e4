package dev.mallard.operations.family.model.deploy;

import dev.mallard.text.Plural;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Describes a deployment's parameters to the operator, in the same words for all families. */
public final class RuleText {
  /** Follows the description of a value that is unsafe in production. */
  public static final String TESTS_ONLY = " (for test networks only)";

  private RuleText() {}

  public static List<String> roles(String administrator, String guardian) {
    return List.of(
        "the administrator is " + administrator + ", and only that account can pass the role on",
        "the guardian is " + guardian + ", and only the administrator can appoint another");
  }

  public static String validators(boolean usesBonds, String stakeMin, long validatorsMax) {
    return (usesBonds
            ? "validators bond in the StakeRegistry"
            : "validators have their weight in the chain's consensus")
        + (", at least " + stakeMin + " each")
        + (", with at most " + validatorsMax + " validators in a set");
  }

  /** Describes the name and symbol that other chains give to the wrapped native token. */
  public static String wrappedToken(String name, String symbol, boolean isPlaceholder) {
    return "once connected, other chains name their wrapped token after "
        + (isPlaceholder ? "the placeholder symbol " : "the symbol ")
        + (symbol + " and the name \"" + name + "\"")
        + "; to change them, repeat this command with --native-symbol and --native-name before you share the file";
  }

  public static String epochs(Duration min, Duration max) {
    return "an epoch lasts " + duration(min) + " to " + duration(max);
  }

  public static String trust(boolean usesBonds, Duration trustingPeriod, Duration evidencePeriod) {
    return ("the trusting period is " + duration(trustingPeriod))
        + (usesBonds
            ? ", and a validator stays slashable for "
            : ", and a validator can be tombstoned for ")
        + (duration(evidencePeriod) + " more");
  }

  public static String notice(Duration notice) {
    return "a remote validator set is replaced only after a notice of "
        + duration(notice)
        + (notice.compareTo(DefaultRules.NOTICE) < 0 ? TESTS_ONLY : "");
  }

  public static String growth(Duration growth) {
    return (growth.isZero()
            ? "new stake has no cap"
            : "new bonds may increase the stake by 10 % in " + duration(growth))
        + (growth.compareTo(DefaultRules.GROWTH) < 0 ? TESTS_ONLY : "");
  }

  /** Describes an epoch's minimum stake, which is empty for the default, and who may join. */
  public static String membership(Optional<String> floor, boolean needsAdmission) {
    return "an epoch needs "
        + floor.orElse("half of the first epoch's stake")
        + (needsAdmission
            ? "; only admitted owners may join later"
            : "; any account may join later");
  }

  /** Formats a duration in the largest of days, hours and seconds that gives a whole number. */
  public static String duration(Duration time) {
    if (time.isZero() || !time.equals(Duration.ofHours(time.toHours()))) {
      return time.toSeconds() + " s";
    }
    return time.toHoursPart() == 0
        ? Plural.of(time.toDays(), "day")
        : Plural.of(time.toHours(), "hour");
  }
}
