package dev.mallard.operations.flow.validator;

import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.deploy.RuleText;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.EpochOutlook.Member;
import dev.mallard.operations.family.model.validator.KeyStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.text.Percent;
import dev.mallard.text.Plural;
import dev.mallard.text.TextTable;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Formats a chain's current and next validator set, and the resulting advice for one node's
 * operator.
 */
public final class ValidatorText {
  private final EpochOutlook outlook;
  private final Currency currency;
  private final boolean isInWei;

  public ValidatorText(EpochOutlook outlook) {
    this.outlook = outlook;
    this.currency = outlook.traits().currency();
    this.isInWei = StakeLimitsText.isInWei(outlook);
  }

  /**
   * Returns a warning for each known weakness of the contracts' version, and one if some bonds were
   * left out because there were too many to read.
   */
  List<String> warnings(ChainDescriptor chain) {
    String prefix =
        "Warning: " + chain.label() + " has contracts version " + outlook.traits().version() + ": ";
    return Stream.concat(
            outlook.traits().weaknesses().stream().map(weakness -> prefix + weakness),
            outlook.omission().stream().map(omission -> "Warning: " + omission))
        .toList();
  }

  List<String> lines(ChainDescriptor chain) {
    List<String> lines = new ArrayList<>();
    if (outlook.epoch() == 0) {
      lines.add(
          chain.title()
              + ": the first epoch has not begun. `mallard connect` starts it with the registered"
              + " validators.");
    } else {
      lines.add(
          chain.title()
              + ", epoch "
              + outlook.epoch()
              + ", "
              + age()
              + " old. "
              + (outlook.isConfirmedByAllChains()
                  ? "All connected chains know these validators."
                  : "Not all connected chains know these validators yet."));
      lines.add(
          outlook
              .obstacle()
              .map(why -> "It can't end now: " + why + ".")
              .orElse("It can end now."));
    }
    lines.addAll(new StakeLimitsText(outlook).lines());
    if (!outlook.members().isEmpty()) {
      lines.add("");
      lines.addAll(table());
    }
    if (outlook.members().stream().anyMatch(member -> member.owner().isPresent())) {
      lines.add("");
      lines.addAll(owners());
    }
    for (Member former : outlook.formerKeys()) {
      liability(former).ifPresent(lines::add);
    }
    return lines;
  }

  private String age() {
    long seconds = Duration.between(outlook.startedAt(), outlook.now()).toSeconds();
    return Duration.ofSeconds(Math.max(0, seconds))
        .toString()
        .substring(2)
        .toLowerCase(java.util.Locale.ROOT);
  }

  private List<String> owners() {
    TextTable table = new TextTable(List.of("bridge key", "owner"));
    for (Member member : outlook.members()) {
      table.row(List.of(member.key().toHex(), member.owner().orElse("-")));
    }
    return table.lines();
  }

  private List<String> table() {
    String stake =
        currency.equals(Currency.EVM) || outlook.hasEqualWeights() ? "stake" : currency.label();
    TextTable table =
        new TextTable(
            List.of("bridge key", isInWei ? "wei" : stake, "share", "node", "next epoch"));
    for (Member member : outlook.members()) {
      table.row(
          List.of(
              member.key().toHex(),
              member.isActive() ? amount(member.stake()) : "-",
              member.isActive() ? Percent.of(member.stake(), outlook.total()) : "-",
              heartbeatState(member),
              nextEpochState(member)));
    }
    return table.lines();
  }

  /**
   * Returns "online" or "offline", depending on whether the validator has sent a recent heartbeat.
   * Returns a dash before the first epoch and for a validator that has left, because no heartbeat
   * is expected then.
   */
  private String heartbeatState(Member member) {
    boolean isNeeded = outlook.epoch() > 0 && (member.isActive() || member.isListed());
    return isNeeded ? member.hasRecentHeartbeat() ? "online" : "offline" : "-";
  }

  private String amount(BigInteger units) {
    return isInWei ? units.toString() : currency.brief(units);
  }

  private String nextEpochState(Member member) {
    if (member.isSlashed()) {
      return outlook.hasStakingModule()
          ? "tombstoned for misbehaviour"
          : "tombstoned and slashed for misbehaviour";
    }
    if (!member.isListed()) {
      return member.isActive() ? "leaves" : "has left, " + bond(member);
    }
    if (hasLostStake(member)) {
      return (member.isActive() ? "leaves" : "is excluded") + ": too little stake on the chain";
    }
    if (!outlook.isStaying(member) && member.stakeBehind().signum() > 0) {
      return "is excluded: no heartbeat for 30 days";
    }
    if (member.isReplacement()) {
      return "takes over " + amount(member.bonded()) + " from another key";
    }
    if (member.isActive() && member.bonded().equals(member.stake())) {
      return member.hasRecentHeartbeat()
          ? "stays"
          : "stays; excluded if still offline after " + member.silentAfter();
    }
    if (member.bonded().compareTo(member.stake()) < 0) {
      return "falls to " + amount(member.bonded());
    }
    return (member.isActive() ? "grows to " : "joins with ")
        + amount(member.bonded())
        + (member.countsFrom().isAfter(outlook.now()) && outlook.epoch() > 0
            ? ", not before " + member.countsFrom()
            : "")
        + (member.hasRecentHeartbeat() || outlook.epoch() == 0 ? "" : ", once its node runs");
  }

  /**
   * Returns whether a validator's stake in the staking module has fallen below the minimum. The
   * registry keeps such a key among the candidates, and records its stake as zero.
   */
  private boolean hasLostStake(Member member) {
    return outlook.hasStakingModule() && member.isListed() && member.bonded().signum() == 0;
  }

  private String bond(Member member) {
    if (outlook.hasStakingModule()) {
      return "its stake does not count";
    }
    if (member.bonded().signum() == 0) {
      return "nothing is bonded";
    }
    return "its bond of "
        + amount(member.bonded())
        + (isInWei ? " wei" : " " + currency.label())
        + member
            .unbondsAt()
            .filter(free -> free.isAfter(outlook.now()))
            .map(free ->
                " can be withdrawn from "
                    + free
                    + (mayUnbondSooner(member)
                        ? ", or sooner once all connected chains know it"
                        : ""))
            .orElse(" can be withdrawn");
  }

  /**
   * Returns the lines that tell a node's operator its status and what to do next.
   *
   * @param held the number of bundles that the node holds and its chain has not executed, or empty
   *     if that is unknown; other nodes may need them
   */
  public List<String> advice(BridgeAddress key, OptionalLong held) {
    Member own = outlook.member(key).orElseThrow();
    List<String> lines = new ArrayList<>(membershipAdvice(own, held));
    liability(own).ifPresent(lines::add);
    shortening(own).ifPresent(lines::add);
    return lines;
  }

  /** Returns the advice about a replaced key, whose node the operator may no longer have. */
  public List<String> adviceWithoutNode(BridgeAddress key) {
    Member old = outlook.member(key).orElseThrow();
    List<String> lines = new ArrayList<>();
    lines.add(
        ("Key "
                + key.toHex()
                + (old.isActive() ? " leaves at the end of this epoch." : " has left."))
            + " If its node still runs, `mallard validator status` in that node's folder says when"
            + " to stop it.");
    liability(old).ifPresent(lines::add);
    return lines;
  }

  /**
   * Returns whether a former validator's unbonding period may still become shorter by itself. That
   * happens once no connected chain trusts its key, unless the registry shortens the period only on
   * request.
   */
  private boolean mayUnbondSooner(Member member) {
    return member.isTrusted() && !outlook.traits().shortensUnbondingOnRequest();
  }

  /**
   * Returns advice on repeating {@code mallard validator leave} to shorten the unbonding period, if
   * the registry shortens it only on request.
   */
  private Optional<String> shortening(Member own) {
    if (outlook.traits().shortensUnbondingOnRequest() && own.isTrusted() && !own.isSlashed()) {
      return Optional.of(
          "Repeat `mallard validator leave` once the node may be stopped: unbonding then ends within "
              + RuleText.duration(outlook.evidence())
              + ".");
    }
    return outlook
        .shortenedUnbonding(own)
        .map(end -> "Repeat `mallard validator leave` now to end unbonding at " + end + ".");
  }

  /**
   * Returns a warning with the time until which a key that has left the validator set, or was
   * replaced, can be punished for a false attestation. Returns empty if the key has not left, was
   * already punished, or its unbonding period has ended.
   */
  private Optional<String> liability(Member member) {
    return member
        .unbondsAt()
        .filter(free -> !member.isSlashed() && free.isAfter(outlook.now()))
        .map(free ->
            "Key "
                + member.key().toHex()
                + (outlook.hasStakingModule()
                    ? " can get its operator tombstoned until "
                    : " can get the whole bond slashed until ")
                + free
                + (mayUnbondSooner(member)
                    ? ", or, if that is sooner, until "
                        + RuleText.duration(outlook.evidence())
                        + " after all connected chains have confirmed an epoch without it"
                    : "")
                + ": keep it secret.");
  }

  private List<String> membershipAdvice(Member own, OptionalLong held) {
    String node = "The node of " + own.key().toHex();
    if (own.isSlashed() && outlook.hasStakingModule()) {
      return List.of(
          node
              + " is tombstoned (permanently excluded): the key attested to a message that the"
              + " chain never sent.",
          "Its operator's stake no longer counts, even with another key.");
    }
    if (own.isSlashed()) {
      return List.of(
          node + " was slashed: the key attested to a message that the chain never sent.",
          "If that was not you, a third party has the key. Make a new one with `mallard init`.");
    }
    if (hasLostStake(own)) {
      return List.of(
          node
              + (own.isActive() ? " leaves at the end of this epoch: " : " does not validate: ")
              + "as last recorded, "
              + KeyStatus.LOST_STAKE
              + ".",
          own.isActive()
              ? "Keep it running: its peers need it."
              : "If the stake returns, the running node or `mallard validator join` records it,"
                  + " and the node validates again in a later epoch.");
    }
    if (own.isListed()) {
      return List.of(node + (own.isActive() ? staying(own) : joining(own)));
    }
    if (own.isActive()) {
      return List.of(
          node + " leaves at the end of this epoch. Keep it running: its peers need it.",
          "`mallard validator status` says when it may be stopped"
              + (outlook.hasStakingModule() ? "." : ", and when its bond can be withdrawn."));
    }
    if (own.isTrusted()) {
      return List.of(
          node + " has left. Keep it running until all connected chains know that:",
          "`mallard validator status` says when.");
    }
    return adviceAfterLeaving(node, own, held);
  }

  private List<String> adviceAfterLeaving(String node, Member own, OptionalLong held) {
    if (held.orElse(0) > 0) {
      return List.of(
          (node + " has left. Keep it running: it holds " + Plural.of(held.getAsLong(), "bundle"))
              + " that others may need.");
    }
    String permission = held.isPresent() ? ", and may be stopped" : "";
    List<String> lines = new ArrayList<>();
    if (own.bonded().signum() == 0 || outlook.hasStakingModule()) {
      lines.add(node + " is not a validator" + permission + ".");
    } else {
      lines.add(node + " has left" + permission + "; " + bond(own) + ".");
      lines.add("Then withdraw it:  mallard validator withdraw --key OWNER.json");
    }
    if (held.isEmpty()) {
      lines.add(
          "The node has not reported whether it holds bundles that others need. If it is running,"
              + " do not stop it yet: check it with `mallard status`.");
    }
    return List.copyOf(lines);
  }

  private String staying(Member own) {
    if (!own.hasRecentHeartbeat()) {
      return " validates, but has sent no heartbeat for a day: run `mallard check --live`.";
    }
    return " validates.";
  }

  private String joining(Member own) {
    if (own.isReplacement()) {
      return " validates from the next epoch on, in the place of another key.";
    }
    return outlook.epoch() == 0
        ? " validates from the first epoch on, which begins with `mallard connect`."
        : " validates from the next epoch on, if that begins after "
            + own.countsFrom()
            + " and the node runs by then.";
  }
}
