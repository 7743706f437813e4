package dev.mallard.node.status;

import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.operations.family.model.traits.DeferredExecution;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The facts from which {@link MessageVerdict} derives a message's status, whether they come from
 * the index, from other nodes' responses or from the chains.
 *
 * @param delay the delay of the payout if the message was executed, and otherwise of the refund
 */
public record MessageFacts(
    Set<MessageStage> stages, Optional<Outcome> outcome, Delay delay, Set<Flag> flags) {
  public static final MessageFacts NONE =
      new MessageFacts(Set.of(), Optional.empty(), Delay.NONE, Set.of());

  /** The state of a delayed payout or refund. A later constant supersedes an earlier one. */
  public enum Delay {
    NONE,
    OPEN,
    CANCELLED,
    RELEASED
  }

  /** A property of a message or of its response. */
  public enum Flag {
    /** The message carries tokens. */
    TRANSFER,
    /** The source chain is told of this message's outcome. */
    EXPECTS_RECEIPT,
    /**
     * The message was executed long ago, and the source's nodes do not report its receipt, so this
     * node has stopped waiting for it.
     */
    RECEIPT_ABANDONED,
    /**
     * The delivery, receipt, retry or end of a delay that decides the status is in an unfinalized
     * block, so a reorg can still remove it.
     */
    UNFINALIZED,
    /** The Inbox keeps the message for a retry if it fails. */
    KEPT,
    /**
     * The payload is too long for an Algorand Inbox to return in a response, so the sender learns
     * of a failure only by claiming the message's cancellation ([AVM-4]).
     */
    REPORTED_BY_CLAIM,
    /**
     * The transfer was sent by a token route that this node lists. A route refunds a transfer only
     * after the destination has recorded that it will never pay it.
     */
    ROUTE,
    /** The sending contract failed to handle the response. */
    RESPONSE_FAILED,
    /** The receipt is known, but not the response to the sending contract, which precedes it. */
    RESPONSE_UNSEEN,
    /** The source's finalized blocks show a delayed refund. */
    REFUND_DELAYED,
    /** The source's finalized blocks show a paid refund. */
    REFUND_PAID,
    /**
     * The transfer is known to be executed, but not whether its tokens were paid out or delayed.
     */
    PAYOUT_UNSEEN,
    /**
     * The outcome that the Inbox recorded may not be the message's result, for example because the
     * entry may be forged. {@link MessageGaps#destination} says why.
     */
    OUTCOME_IN_DOUBT,
    /**
     * The status may still change: this node has not finished checking the outcome on the chains,
     * or the block that decides it is not finalized.
     */
    PROVISIONAL,
    /** The ERC-7786 gateway stores the message, because its application has failed. */
    APPLICATION_FAILED
  }

  public MessageFacts {
    stages = Set.copyOf(stages);
    flags = Set.copyOf(flags);
  }

  /** Returns the facts that a node of the source chain, or else of the destination, has indexed. */
  static MessageFacts of(MessageRecord message, ChainTraits destination, boolean isSource) {
    MessageOutcome progress = message.status();
    Delay delay =
        progress
            .delay()
            .map(known ->
                switch (known.state()) {
                  case LIMIT, PAUSE -> Delay.OPEN;
                  case RELEASED -> Delay.RELEASED;
                  case CANCELLED -> Delay.CANCELLED;
                })
            .orElse(Delay.NONE);
    boolean wantsFailure =
        !message.has(OutboxEntry.SYSTEM) && message.has(OutboxEntry.RECEIPT | OutboxEntry.REFUND);
    Optional<DeferredExecution> deferred = destination.deferredExecution();
    boolean isByClaim =
        wantsFailure && deferred.filter(inbox -> inbox.cancels(message.payloadBytes())).isPresent();
    boolean hasResponse =
        progress.isExecuted() ? message.has(OutboxEntry.ANSWER) : wantsFailure && !isByClaim;
    boolean isResponseSeen = progress.isResponseHandled() || delay != Delay.NONE;
    boolean isRoute = message.isOfListedRoute();
    if (isRoute) {
      delay = withRefund(delay, progress);
    }
    boolean isPayoutUnseen =
        message.route() != MessageRecord.Route.NONE && progress.isExecuted() && delay == Delay.NONE;
    return new MessageFacts(progress.times().keySet(), progress.outcome(), delay, Set.of())
        .with(Flag.TRANSFER, message.transfer().isPresent() || isRoute)
        .with(Flag.ROUTE, isRoute)
        .with(Flag.PAYOUT_UNSEEN, isPayoutUnseen)
        .with(Flag.EXPECTS_RECEIPT, message.isAnswered())
        .with(Flag.KEPT, message.has(OutboxEntry.KEEP) && deferred.isEmpty())
        .with(Flag.REPORTED_BY_CLAIM, isByClaim)
        .with(Flag.REFUND_DELAYED, progress.refund() == Refund.DELAYED)
        .with(Flag.REFUND_PAID, progress.refund() == Refund.PAID)
        .with(Flag.RESPONSE_FAILED, progress.untakenAnswer().isPresent())
        .with(
            Flag.RESPONSE_UNSEEN,
            isSource && progress.has(MessageStage.RECEIPT) && hasResponse && !isResponseSeen);
  }

  /**
   * Derives the delay of a token route's transfer from the state of its refund, which nodes report
   * separately from the delay.
   */
  private static Delay withRefund(Delay delay, MessageOutcome progress) {
    if (progress.refund() == Refund.NONE || progress.outcome().isEmpty()) {
      return delay;
    }
    if (progress.isExecuted()) {
      // A route refunds an executed transfer only if its payout was cancelled.
      return delay == Delay.NONE ? Delay.CANCELLED : delay;
    }
    if (progress.refund() == Refund.PAID) {
      return Delay.RELEASED;
    }
    return delay == Delay.NONE ? Delay.OPEN : delay;
  }

  /** Returns a copy that also has the flag if {@code isAdded} is true. */
  public MessageFacts with(Flag flag, boolean isAdded) {
    return isAdded ? new MessageFacts(stages, outcome, delay, union(flags, Set.of(flag))) : this;
  }

  /** Combines the facts of two observers, either of which may lag behind. */
  public MessageFacts merge(MessageFacts other) {
    boolean hasRun = isExecuted() || other.isExecuted(); // A retry supersedes the failure.
    Set<Delay> delays = EnumSet.of(delay, other.delay);
    // The observers may disagree. A payout's cancellation is final, so it wins. A cancelled refund
    // can be delayed again, so there an open delay wins.
    boolean isDelayedAgain = !hasRun && delays.equals(EnumSet.of(Delay.OPEN, Delay.CANCELLED));
    boolean isPayoutCancelled = hasRun && delays.contains(Delay.CANCELLED);
    Delay latest = isPayoutCancelled ? Delay.CANCELLED : Collections.max(delays);
    return new MessageFacts(
        union(stages, other.stages),
        hasRun ? Optional.of(Outcome.EXECUTED) : outcome.or(other::outcome),
        isDelayedAgain ? Delay.OPEN : latest,
        union(flags, other.flags));
  }

  private static <T> Set<T> union(Set<T> first, Set<T> second) {
    Set<T> both = new HashSet<>(first);
    both.addAll(second);
    return both;
  }

  /** Returns whether the message has reached the stage. */
  public boolean has(MessageStage stage) {
    return stages.contains(stage);
  }

  /** Returns whether the flag is set. */
  public boolean has(Flag flag) {
    return flags.contains(flag);
  }

  /** Returns whether the recipient ran and returned. */
  public boolean isExecuted() {
    return outcome.equals(Optional.of(Outcome.EXECUTED));
  }

  /** Returns whether the message has failed and is kept for a retry. */
  public boolean isRetryable() {
    return has(Flag.APPLICATION_FAILED)
        || (has(Flag.KEPT) && outcome.equals(Optional.of(Outcome.FAILED)));
  }

  boolean awaitsReceipt() {
    return has(Flag.EXPECTS_RECEIPT) && !has(MessageStage.RECEIPT) && !has(Flag.RECEIPT_ABANDONED);
  }

  MessageStage lastStage() {
    return stages.stream().max(Comparator.naturalOrder()).orElse(MessageStage.SENT);
  }
}
