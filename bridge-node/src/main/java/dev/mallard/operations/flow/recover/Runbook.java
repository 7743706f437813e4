package dev.mallard.operations.flow.recover;

import static dev.mallard.operations.family.model.recover.RecoverySide.REACTION_TIME;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoverySide;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import dev.mallard.operations.family.model.recover.RecoveryStep.Actor;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The recovery after a forgery, as a pure function from a stream's facts to its next steps.
 *
 * <p>The forgers are the validators that signed false entries. Payouts stay paused while they can
 * cause new ones, and until their payouts are cancelled. Then the notice runs: the waiting period
 * before a validator set may be replaced, which any pause or cancellation restarts. After it, the
 * administrator re-anchors the Inbox, which sets it back to its last genuine delivery and gives it
 * the source's new validators.
 */
public final class Runbook {
  /**
   * How long before its end a pause should be prolonged. That leaves two days to do so before
   * {@link #ALERT_LEAD} causes an alert.
   */
  static final Duration PROLONG_LEAD = Duration.ofDays(5);

  /** The time that an administrator gets for a single transaction. */
  private static final Duration SIGNING_TIME = Duration.ofHours(1);

  private static final Duration ALERT_LEAD = Duration.ofDays(3);
  private static final Set<Action> UNDELAYABLE = Set.of(Action.PAUSE, Action.DELAY_REFUNDS);

  private final RecoveryFacts facts;
  private final RecoverySide source;
  private final RecoverySide destination;
  private final ReplacementNotice notice;
  private final List<RecoveryStep> steps = new ArrayList<>();

  private Runbook(RecoveryFacts facts) {
    this.facts = facts;
    this.source = facts.source();
    this.destination = facts.destination();
    this.notice = facts.trust().notice();
  }

  /**
   * Returns the steps that are due, most urgent first, and then the known later ones. The list is
   * empty only if the stream needs no recovery.
   */
  public static List<RecoveryStep> steps(RecoveryFacts facts) {
    Runbook runbook = new Runbook(facts);
    runbook.addAll();
    return runbook.steps.stream()
        .sorted(
            Comparator.comparing((RecoveryStep step) -> !step.isDue())
                // Re-anchoring the Inbox comes first if it is due, because it stops all forged
                // payouts at once.
                .thenComparing(step -> !step.isDue() || step.action() != Action.REANCHOR))
        .toList();
  }

  /**
   * Returns the steps for a chain whose streams cannot be compared with the other chain. Validators
   * that have forged entries can cause that by halting their own chain, so a running pause must be
   * prolonged.
   */
  public static List<RecoveryStep> precautions(RecoverySide side) {
    return side.payouts().isPaused() ? List.of(prolong(side)) : List.of();
  }

  /**
   * Returns the steps for which a person must be alerted: those whose deadline is near, and due
   * pauses. Of several steps with one action on one chain, it returns the first.
   */
  public static List<RecoveryStep> urgent(RecoveryFacts facts, List<RecoveryStep> steps) {
    Set<List<Object>> kinds = new HashSet<>();
    return steps.stream()
        .filter(step ->
            (step.isDue() && UNDELAYABLE.contains(step.action()))
                || step.deadline()
                    .filter(time -> isNear(time, facts.sideOf(step).now()))
                    .isPresent())
        .filter(step -> kinds.add(List.of(step.action(), step.chain())))
        .toList();
  }

  /** Returns whether a deadline is near enough for an alert, or has passed. */
  public static boolean isNear(Instant deadline, Instant now) {
    return !deadline.isAfter(now.plus(ALERT_LEAD));
  }

  /** Returns whether a needed pause that has this end must be prolonged now. */
  public static boolean isProlongationDue(Instant end, Instant now) {
    return !end.minus(PROLONG_LEAD).isAfter(now);
  }

  private void addAll() {
    if (mustHold()) {
      holdDestination();
    }
    holdSource();
    // Without a pause, cancelling is more urgent than slashing: the forged payouts fall due within
    // days, whereas the signers' bonds stay slashable for a week or more.
    boolean isPaused = destination.payouts().isPaused();
    if (!isPaused) {
      cancelPayouts();
    }
    if (!facts.validators().slashable().isEmpty()) {
      steps.add(RecoveryStep.of(Action.SLASH, source).by(facts.validators().firstUnbonding()));
    }
    if (isPaused) {
      cancelPayouts();
    }
    steps.addAll(Cancellations.of(source, facts.reverse().refunds()));
    if (facts.history().isRewinding() || (!awaitsReanchor() && !facts.payouts().isEmpty())) {
      steps.add(RecoveryStep.of(Action.UNWIND, destination));
    }
    deliverReverse();
    if (awaitsReanchor()) {
      replaceForgers();
    } else if (!facts.history().isRewinding() && facts.trust().isExpired()) {
      renew();
    }
  }

  private boolean awaitsReanchor() {
    return facts.history().isForged() && !facts.history().isRewinding();
  }

  /**
   * Returns whether payouts on the destination must be paused, because the validators behind a
   * forgery could otherwise gain.
   */
  private boolean mustHold() {
    return awaitsReanchor()
        && facts.contracts().hasTokens()
        && (facts.acceptsDeliveries()
            || mustCancel()
            || !facts.contracts().canRewind()
            || lacksTinyLimits());
  }

  private boolean lacksTinyLimits() {
    return facts.contracts().paysAfterExpiry() && !facts.contracts().hasTinyLimits();
  }

  /**
   * Returns whether the forged payouts must be cancelled now. A cancellation restarts the waiting
   * period before the validator set can be replaced. It is therefore left to the rewind of the
   * Inbox, if that can come before any forged payout is due.
   */
  private boolean mustCancel() {
    if (!awaitsReanchor() || facts.payouts().isEmpty()) {
      return false;
    }
    if (!isAnnounced() || destination.payouts().isPaused() || !hasNewSet()) {
      return true;
    }
    Instant ready = notice.readyAt().filter(destination.now()::isBefore).orElse(destination.now());
    boolean needsNoVote =
        !destination.councilRoles().contains(Actor.ADMINISTRATOR)
            || reanchor().proposal().filter(RecoverySide.Proposal::isReady).isPresent();
    boolean isImmediate = needsNoVote && ready.equals(destination.now());
    return firstPayout()
        .orElseThrow()
        .isBefore(ready.plus(isImmediate ? SIGNING_TIME : REACTION_TIME));
  }

  private Optional<Instant> firstPayout() {
    return facts.payouts().payouts().stream()
        .map(Payout::readyAt)
        .map(ready -> ready.orElse(Instant.EPOCH))
        .min(Instant::compareTo);
  }

  private boolean isAnnounced() {
    return notice.readyAt().isPresent() && !notice.isLapsed();
  }

  private boolean hasNewSet() {
    return !facts.validators().areFaulty() && !facts.validators().isExpired();
  }

  private boolean canReanchorNow() {
    return isAnnounced()
        && !notice.readyAt().orElseThrow().isAfter(destination.now())
        && hasNewSet()
        && !mustCancel();
  }

  /**
   * Returns whether the guardian should not pause yet, although there is a forgery.
   *
   * <p>Just before the Inbox can be re-anchored, a pause would restart the whole waiting period,
   * and so delay the removal of the forging validators. If the only forgery is a false bundle
   * number, their next genuine delivery can correct it, which ends the recovery. The pause would
   * then run out, and their first forged payout could come during the cooldown in which the
   * guardian cannot pause again.
   */
  private boolean shouldSavePause() {
    return canReanchorNow()
        || (facts.history().hasOnlyFalseNumber()
            && facts.contracts().canRewind()
            && facts.payouts().isEmpty());
  }

  private void holdDestination() {
    if (destination.payouts().isPaused()) {
      steps.add(prolong(destination));
    } else if (!shouldSavePause()) {
      steps.add(pause(destination));
      if (!destination.payouts().canPause() && facts.acceptsDeliveries()) {
        pauseInbox(destination);
      }
    }
  }

  /**
   * Adds the steps that keep the source from paying the refunds of forged transfers. Once a pause
   * runs out, the guardian cannot pause again for a while, so a running pause is prolonged while a
   * forgery can still cause refunds.
   */
  private void holdSource() {
    boolean isOpen = facts.reverse().trustedUntil().isPresent();
    boolean expectsRefunds = isOpen && !facts.reverse().refundsInFlight().isEmpty();
    boolean hasRefunds = expectsRefunds || !facts.reverse().refunds().isEmpty();
    if (source.payouts().isPaused()) {
      if (hasRefunds || (isOpen && awaitsReanchor() && facts.acceptsDeliveries())) {
        steps.add(prolong(source));
      }
    } else if (hasRefunds) {
      steps.add(pause(source));
      if (expectsRefunds && !source.payouts().canPause()) {
        pauseInbox(source);
        // While the Inbox is open, any account can deliver the refunds and have them paid.
        Instant expiry = facts.reverse().trustedUntil().orElseThrow();
        Instant opening = source.inbox().pausedUntil().orElse(source.now());
        Instant deadline = opening.isBefore(expiry) ? opening : expiry;
        steps.add(RecoveryStep.of(Action.DELAY_REFUNDS, source).by(Optional.of(deadline)));
      }
    }
  }

  private static RecoveryStep prolong(RecoverySide side) {
    Instant end = side.payouts().pausedUntil().orElseThrow();
    return callStep(Action.PROLONG, side, "TokenBridge.prolongPause")
        .from(end.minus(PROLONG_LEAD), side.now())
        .by(Optional.of(end));
  }

  private static RecoveryStep pause(RecoverySide side) {
    return callStep(Action.PAUSE, side, "TokenBridge.setPaused", "true")
        .blockedIf(!side.payouts().canPause())
        .from(side.payouts().cooldownEnd().orElse(side.now()), side.now());
  }

  private void pauseInbox(RecoverySide side) {
    if (side.inbox().canPause()) {
      steps.add(callStep(Action.PAUSE_INBOX, side, "Inbox.setPaused", "true"));
    }
  }

  private void cancelPayouts() {
    if (mustCancel()) {
      steps.addAll(Cancellations.of(destination, facts.payouts()));
    }
  }

  /**
   * Adds the steps that deliver the reverse stream, from the destination to the source. Another
   * account must do that, because the source's nodes may belong to the forging validators, or be
   * offline if their set has expired.
   */
  private void deliverReverse() {
    RecoveryFacts.Reverse reverse = facts.reverse();
    List<Long> refunds = reverse.refundsInFlight();
    RecoveryStep delivery = RecoveryStep.of(Action.DELIVER, source).by(reverse.trustedUntil());
    boolean isOpen = reverse.trustedUntil().isPresent();
    boolean isBlocked = !isOpen || source.inbox().isPaused();
    boolean takesRefunds = holdsRefunds(source);
    if (isOpen && (facts.history().isForged() || facts.trust().isExpired())) {
      long update = reverse.update().orElse(0);
      boolean hasRefundsFirst = !refunds.isEmpty() && refunds.getFirst() <= update;
      steps.add(
          reverse.update().isEmpty()
              ? delivery.blockedIf(true)
              : delivery.upTo(update).blockedIf(isBlocked || (hasRefundsFirst && !takesRefunds)));
      refunds = refunds.stream().filter(index -> index > update).toList();
    }
    if (!refunds.isEmpty()) {
      steps.add(
          delivery
              .upTo(refunds.getLast())
              .by(Optional.empty())
              .blockedIf(isBlocked || !takesRefunds));
    }
  }

  /**
   * Returns whether a chain's payouts stay paused long enough to cancel refunds that arrive now.
   */
  public static boolean holdsRefunds(RecoverySide side) {
    return side.payouts().holdsRefunds(side.now());
  }

  private void replaceForgers() {
    if (!facts.contracts().canRewind()) {
      steps.add(RecoveryStep.of(Action.MIGRATE, destination));
      return;
    }
    if (facts.contracts().hasTokens() && lacksTinyLimits()) {
      boolean isEarly = facts.acceptsDeliveries() && destination.payouts().isPaused();
      steps.add(RecoveryStep.of(Action.LIMIT, destination).blockedIf(isEarly));
    }
    // If the source has sent the disputed entries after all, its stream still works, and can
    // deliver a new validator set without the administrator.
    boolean isStreamLive = !facts.history().hasDiverged() && facts.acceptsDeliveries();
    if (isStreamLive && facts.validators().areSignersOut()) {
      steps.add(RecoveryStep.of(Action.DISMISS, destination));
      return;
    }
    requireNewSet();
    if (!isAnnounced()) {
      steps.add(announce().blockedIf(isStreamLive));
    }
    if (destination.payouts().isPaused()) {
      steps.add(
          callStep(Action.RESUME, destination, "TokenBridge.setPaused", "false")
              .blockedIf(mustHold() || facts.reverse().hasOwnRefunds()));
    } else if (isAnnounced()) {
      replaceAfterNotice(reanchor());
    }
  }

  private void renew() {
    requireNewSet();
    RecoveryStep renewal = callStep(Action.RENEW, destination, "Inbox.renewTable");
    if (!facts.contracts().canRewind()) {
      steps.add(renewal.blockedIf(!hasNewSet()));
    } else if (isAnnounced()) {
      replaceAfterNotice(renewal);
    } else {
      steps.add(announce());
    }
  }

  private void requireNewSet() {
    if (facts.validators().areFaulty()) {
      steps.add(RecoveryStep.of(Action.REPLACE_VALIDATORS, source));
    } else if (facts.validators().isExpired()) {
      steps.add(RecoveryStep.of(Action.START_EPOCH, source));
    }
  }

  private RecoveryStep reanchor() {
    return callStep(Action.REANCHOR, destination, "Inbox.reanchor");
  }

  private RecoveryStep announce() {
    return callStep(Action.ANNOUNCE, destination, "Outbox.announceReplacement");
  }

  private void replaceAfterNotice(RecoveryStep replacement) {
    Instant ready = notice.readyAt().orElseThrow();
    if (ready.isAfter(destination.now())) {
      steps.add(RecoveryStep.of(Action.WAIT, destination).from(ready, destination.now()));
    }
    Optional<Instant> payout = mustCancel() ? Optional.empty() : firstPayout();
    steps.add(
        replacement
            .from(ready, destination.now())
            .blockedIf(!hasNewSet())
            .by(
                Stream.concat(notice.lapsesAt().stream(), payout.stream())
                    .min(Instant::compareTo)));
  }

  /** Returns a step that calls a function whose first argument is the other chain. */
  private static RecoveryStep callStep(
      Action action, RecoverySide side, String function, String... arguments) {
    List<String> words = new ArrayList<>(List.of(function, side.remote().toString()));
    words.addAll(List.of(arguments));
    return RecoveryStep.of(action, side).calling(List.copyOf(words), side);
  }
}
