package dev.mallard.operations.flow.recover;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.recover.KeptRefund;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import dev.mallard.operations.family.model.trust.ReplacementText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.text.Plural;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Words the state of a stream's recovery for the operator, as lines of text. */
public final class RecoveryText {
  /** The finding for a paused stream that seems to need no recovery. */
  public static final String UNEXPLAINED_PAUSE =
      "payouts are paused, but the chains show no forgery of this stream. The opposite stream's"
          + " recovery may need the pause. Only a watcher's proof shows entries that"
          + " were delivered before they were sent: give its data folder with --evidence";

  private static final int LISTED_MAX = 50;
  private static final int CANCELLATIONS_MAX = 5;

  private final RecoveryFacts facts;
  private final RecoveryFacts.History history;
  private final RsmId source;
  private final RsmId destination;
  private final List<String> lines = new ArrayList<>();

  /** Words an amount of a token, given the token's address on one of the stream's chains. */
  @FunctionalInterface
  public interface Amounts {
    String describe(RsmId chain, BridgeAddress token, BigInteger amount);
  }

  private RecoveryText(RecoveryFacts facts) {
    this.facts = facts;
    this.history = facts.history();
    this.source = facts.source().chain();
    this.destination = facts.destination().chain();
  }

  /**
   * Returns the findings, followed by the steps.
   *
   * @param stream the stream's name
   * @param amounts words an amount with its token
   */
  public static List<String> lines(
      String stream, RecoveryFacts facts, List<RecoveryStep> steps, Amounts amounts) {
    RecoveryText text = new RecoveryText(facts);
    text.addHistory(stream);
    text.addPayouts(amounts);
    text.addWarnings();
    text.lines.addAll(steps(facts, steps));
    return text.lines;
  }

  /**
   * Returns a line for each step. If there are many cancellations, it shows the first few and only
   * counts the rest.
   */
  public static List<String> steps(RecoveryFacts facts, List<RecoveryStep> steps) {
    List<String> lines = new ArrayList<>();
    long all = steps.stream().filter(step -> step.action() == Action.CANCEL).count();
    int cancellations = 0;
    for (RecoveryStep step : steps) {
      if (step.action() != Action.CANCEL || ++cancellations <= CANCELLATIONS_MAX) {
        lines.add(line(step, StepText.of(step, facts), lines.isEmpty()));
      } else if (cancellations == CANCELLATIONS_MAX + 1) {
        lines.add("  and " + Plural.of(all - CANCELLATIONS_MAX, "more cancellation"));
      }
    }
    return lines;
  }

  /** Returns the line of one step. */
  public static String line(RecoveryStep step, StepText text, boolean isFirst) {
    String later = step.isDue() ? "  Also: " : "  Later: ";
    return (isFirst ? "  Next: " : later) + text.text();
  }

  private void addHistory(String stream) {
    String agreement =
        history.proofs().isEmpty()
            ? "the Inbox agrees with the Outbox"
            : "FORGED, although the Inbox now agrees with the Outbox";
    lines.add(stream + ": " + (history.hasDiverged() ? "DIVERGED" : agreement));
    add("sent: count " + history.sent() + ", at block " + history.sentAtBlock());
    add("accepted: count " + history.accepted() + ", sequence " + history.sequence());
    history
        .anchor()
        .ifPresent(anchor ->
            add(
                "last common delivery: count "
                    + anchor.count()
                    + ", sequence "
                    + anchor.sequence()));
    if (history.anchor().isPresent() && history.forgedEntries().isEmpty()) {
      add("forged sequence: the entries are genuine, but no such bundle ends there");
    }
    history
        .forgedSet()
        .ifPresent(epoch -> add("forged validator set: epoch " + Long.toUnsignedString(epoch)));
    list(
        history.proofs(),
        proof -> "a watcher's proof of " + proof.provenAt() + ": " + proof.file());
    list(
        history.forgedEntries(),
        entry -> "forged entry " + entry.index() + ", in transaction " + entry.transaction());
  }

  private void addPayouts(Amounts amounts) {
    list(largestFirst(facts.payouts().payouts()), payout -> describe(payout, amounts));
    list(
        largestFirst(facts.reverse().refunds().payouts()),
        refund -> "on " + chainLabel(source) + ", as a refund: " + describe(refund, amounts));
    int inFlight = facts.reverse().refundsInFlight().size();
    if (inFlight > 0) {
      add("refunds of forged transfers in flight to " + chainLabel(source) + ": " + inFlight);
    }
    list(facts.reverse().keptRefunds(), refund -> describe(refund, amounts));
    list(facts.validators().slashable(), key -> "signer with a bond: " + key.toHex());
  }

  private String describe(KeptRefund refund, Amounts amounts) {
    MessageId id = new MessageId(new StreamId(source, destination), refund.index());
    return (chainLabel(source) + " keeps the refund of the forged transfer " + id)
        + (": " + amounts.describe(refund.origin(), refund.token(), refund.amount()))
        + ". Any account can retry it; see \"Forged refunds\" in docs/operate/RECOVERY.md";
  }

  private static List<Payout> largestFirst(List<Payout> payouts) {
    return payouts.stream().sorted(Comparator.comparing(Payout::amount).reversed()).toList();
  }

  private static String describe(Payout payout, Amounts amounts) {
    return ("forged payout "
            + payout.key()
            + ": "
            + amounts.describe(payout.chain(), payout.token(), payout.amount()))
        + (" to " + payout.owner())
        + payout.readyAt().map(end -> ", delayed until " + end).orElse("");
  }

  private void addWarnings() {
    if (facts.validators().isEvidenceUnusable()) {
      add("no signer can be slashed: the source's Outbox does not know this Inbox");
    }
    ReplacementNotice notice = facts.trust().notice();
    if (notice.isLapsed()) {
      String withdrawal =
          new ReplacementText(destination, source, /* hasTokens= */ true).withdrawal();
      add(
          notice.describeLapse(destination, source)
              + (history.isForged() ? "" : "; " + withdrawal));
    }
    if (!history.isForged() && facts.destination().payouts().isPaused()) {
      add(UNEXPLAINED_PAUSE);
    }
    if (!history.isForged() && facts.trust().isExpired()) {
      add(facts.trust().describeExpiry() + ", so this stream is stuck");
    }
    if (history.isForged() && !history.isRewinding() && facts.contracts().hasTokens()) {
      addPayoutWarnings();
    }
    boolean hasRefunds =
        !facts.reverse().refundsInFlight().isEmpty() || !facts.reverse().refunds().isEmpty();
    if (hasRefunds && !facts.source().payouts().isPaused()) {
      add(
          ("Payouts on " + chainLabel(source) + " are not held: any account can deliver the")
              + " forgers' refunds, and release those that are due");
      facts
          .source()
          .inbox()
          .pausedUntil()
          .ifPresent(end -> add("Deliveries are stopped only until " + end));
    }
  }

  private void addPayoutWarnings() {
    if (facts.acceptsDeliveries() && !facts.destination().payouts().isPaused()) {
      add(
          "Payouts are not held, and the forgers' validator set is trusted until "
              + facts.trust().trustedUntil().orElseThrow());
      facts
          .destination()
          .inbox()
          .pausedUntil()
          .ifPresent(end -> add("Deliveries are stopped only until " + end));
      if (history.hasOnlyFalseNumber() && facts.contracts().canRewind()) {
        add(
            "A false bundle number pays nothing. Save the pause for a forged entry, and keep a"
                + " watcher with the guardian's key running");
      }
    }
    if (!facts.contracts().canRewind()) {
      return;
    }
    add(
        facts.contracts().paysAfterExpiry()
            ? ("Warning: "
                    + chainLabel(destination)
                    + " has version "
                    + facts.contracts().version())
                + " contracts, where stored forgeries (failed transfers and claims) stay payable"
                + " after the forgers' set has expired, and the guardian cannot pause again during"
                + " its cooldown. Once payouts have resumed, check this status daily"
            : ("Change no rate limit on " + chainLabel(destination))
                + " before the rewind: that restores its capacity for the forgers");
  }

  private void add(String line) {
    lines.add("  " + line);
  }

  private <T> void list(List<T> items, Function<T, String> describe) {
    items.stream().limit(LISTED_MAX).map(describe).forEach(this::add);
    if (items.size() > LISTED_MAX) {
      add("and " + (items.size() - LISTED_MAX) + " more, which --json lists");
    }
  }
}
