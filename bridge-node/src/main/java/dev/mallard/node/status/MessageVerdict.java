package dev.mallard.node.status;

import dev.mallard.chain.Outcome;
import dev.mallard.node.status.MessageFacts.Delay;
import dev.mallard.node.status.MessageFacts.Flag;
import dev.mallard.node.store.index.MessageStage;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;

/**
 * The conclusions from a message's facts. REST, event streams and commands all take them from here.
 * They depend on no clock: a missing fact stays missing, however old the message is.
 */
public record MessageVerdict(MessageFacts facts, MessageGaps gaps) {
  /**
   * The result of a claim, which is a user's request to refund a transfer that was not paid out.
   */
  public enum Claim {
    DELAYED,
    REFUNDED;

    /** Returns this result as it appears in the JSON field {@code transfer.claim}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns what a user is told. */
  public MessageStatus status() {
    return statusGap().isPresent() ? MessageStatus.UNKNOWN : lastKnownStatus();
  }

  /**
   * Returns why the status is unknown. If the status is known, returns why it is unknown whether
   * the source has received and handled the outcome. Empty if neither is in doubt.
   */
  public Optional<Unknown> unknown() {
    if (facts.has(Flag.UNFINALIZED)) {
      return statusGap(); // Clients accept a status as settled if only the response is unknown.
    }
    boolean isResponseOpen =
        facts.awaitsReceipt() || facts.has(Flag.RESPONSE_FAILED) || facts.has(Flag.RESPONSE_UNSEEN);
    return statusGap()
        .or(() -> gaps.source().filter(_ -> facts.outcome().isPresent() && isResponseOpen));
  }

  /**
   * Returns the known result of a request for the transfer's refund. It is present only if the
   * transfer was cancelled, has failed or has expired, or if a token route has refunded it or
   * delayed its refund.
   */
  public Optional<Claim> claim() {
    boolean isRouteRefund =
        facts.has(Flag.ROUTE)
            && EnumSet.of(MessageStatus.REFUND_DELAYED, MessageStatus.REFUNDED).contains(status());
    if (!callsForClaim() && !isRouteRefund) {
      return Optional.empty();
    }
    if (facts.has(Flag.REFUND_PAID)) {
      return Optional.of(Claim.REFUNDED);
    }
    // Report a delayed refund only if the source's data is complete and finalized. Unread blocks
    // may hide the refund's release or cancellation, and until a cancellation is finalized, the
    // finalized blocks still show the refund as delayed.
    return facts.has(Flag.REFUND_DELAYED) && gaps.source().isEmpty() && !facts.has(Flag.UNFINALIZED)
        ? Optional.of(Claim.DELAYED)
        : Optional.empty();
  }

  private boolean callsForClaim() {
    return EnumSet.of(MessageStatus.CANCELLED, MessageStatus.FAILED, MessageStatus.EXPIRED)
        .contains(status());
  }

  /** Returns whether a route's transfer is unpaid, and no refund of it is known. */
  boolean awaitsRejection() {
    return awaitsRouteRefund() && !facts.has(Flag.REFUND_DELAYED);
  }

  private boolean awaitsRouteRefund() {
    return facts.has(Flag.ROUTE) && callsForClaim() && !facts.has(Flag.REFUND_PAID);
  }

  /** Returns the status on the assumption that no fact is missing. */
  private MessageStatus lastKnownStatus() {
    if (facts.outcome().isEmpty()) {
      return MessageStatus.PENDING;
    }
    if (facts.delay() == Delay.CANCELLED) {
      return MessageStatus.CANCELLED;
    }
    if (facts.has(Flag.APPLICATION_FAILED)) {
      return MessageStatus.FAILED;
    }
    if (facts.isExecuted()) {
      return facts.delay() == Delay.OPEN ? MessageStatus.PAYOUT_DELAYED : MessageStatus.DELIVERED;
    }
    if (facts.delay() != Delay.NONE) {
      return facts.delay() == Delay.OPEN ? MessageStatus.REFUND_DELAYED : MessageStatus.REFUNDED;
    }
    if (!facts.has(Flag.TRANSFER) || facts.has(Flag.REPORTED_BY_CLAIM) || facts.has(Flag.ROUTE)) {
      return facts.outcome().get() == Outcome.EXPIRED
          ? MessageStatus.EXPIRED
          : MessageStatus.FAILED;
    }
    if (facts.has(Flag.RESPONSE_FAILED)) {
      return MessageStatus.REFUND_NEEDS_RETRY;
    }
    return facts.has(MessageStage.RECEIPT) ? MessageStatus.REFUNDED : MessageStatus.REFUND_PENDING;
  }

  /** Returns the gap that may hide a fact which would change the status. */
  private Optional<Unknown> statusGap() {
    if (facts.has(Flag.OUTCOME_IN_DOUBT)) {
      return gaps.destination();
    }
    // A receipt reports neither a delayed payout nor a retry; only the destination does.
    Optional<Unknown> unconfirmed =
        facts.has(MessageStage.EXECUTED) && !facts.has(Flag.PAYOUT_UNSEEN)
            ? Optional.empty()
            : Optional.of(gaps.destination().orElse(Unknown.REMOTE_ASKED));
    Optional<Unknown> routeRefund = gaps.source().filter(_ -> facts.has(Flag.ROUTE));
    return switch (lastKnownStatus()) {
      case PENDING, PAYOUT_DELAYED -> gaps.destination();
      case DELIVERED ->
          unconfirmed.filter(_ -> facts.has(Flag.TRANSFER) || facts.has(Flag.PAYOUT_UNSEEN));
      case FAILED ->
          unconfirmed.or(gaps::destination).filter(_ -> facts.isRetryable()).or(() -> routeRefund);
      case EXPIRED -> routeRefund;
      case REFUND_PENDING, REFUND_NEEDS_RETRY, REFUND_DELAYED -> gaps.source();
      case REFUNDED -> gaps.source().filter(_ -> facts.has(Flag.RESPONSE_UNSEEN));
      case CANCELLED, UNKNOWN -> Optional.empty();
    };
  }

  /**
   * Returns whether no further change is expected, not even from a reorg. A source node that has
   * the result from a receipt still expects the delivery transaction, unless the destination's
   * nodes do not report it.
   */
  public boolean isFinal() {
    boolean hasDetails =
        facts.has(MessageStage.EXECUTED)
            || gaps.destination().filter(gap -> !gap.resolvesItself()).isPresent();
    return isSettled()
        && hasDetails
        && !facts.has(Flag.UNFINALIZED)
        && !facts.has(Flag.PROVISIONAL)
        && unknown().isEmpty()
        && !facts.isRetryable()
        && !facts.has(Flag.RESPONSE_FAILED)
        && !awaitsRouteRefund();
  }

  /** Returns whether a transfer's payout is finalized, and only its receipt is outstanding. */
  public boolean awaitsOnlyReceipt() {
    return facts.has(Flag.TRANSFER)
        && facts.has(MessageStage.EXECUTED)
        && facts.awaitsReceipt()
        && status() == MessageStatus.DELIVERED
        && new MessageVerdict(facts.with(Flag.RECEIPT_ABANDONED, true), gaps).isFinal();
  }

  /**
   * Returns whether the message needs nothing further: the Inbox has processed it with any outcome,
   * and its receipt has arrived if one is expected. Also, no tokens are delayed, and no response to
   * a failure needs a retry.
   */
  public boolean isSettled() {
    return (facts.has(MessageStage.EXECUTED) || facts.has(MessageStage.RECEIPT))
        && !facts.awaitsReceipt()
        && facts.delay() != Delay.OPEN
        && (facts.isExecuted() || !facts.has(Flag.RESPONSE_FAILED))
        && statusGap().isEmpty();
  }

  /** Returns the last known state, as REST reports it. */
  public MessageState state() {
    if (facts.isExecuted() && facts.delay() == Delay.OPEN) {
      return MessageState.DELAYED;
    }
    if (facts.isExecuted() && facts.delay() == Delay.CANCELLED) {
      return MessageState.FAILED;
    }
    return switch (facts.lastStage()) {
      case SENT -> MessageState.SENT;
      case FINALIZED -> MessageState.FINALIZED;
      case CERTIFIED -> MessageState.CERTIFIED;
      case CROSSED -> MessageState.CROSSED;
      case HELD -> MessageState.HELD;
      case QUACKED -> MessageState.QUACKED;
      case EXECUTED -> outcomeState().orElse(MessageState.EXECUTED);
      case RECEIPT -> MessageState.RECEIPT;
    };
  }

  /**
   * Returns the state as {@code mallard message} reports it: the outcome stays after the receipt,
   * and a delayed refund counts as delayed.
   */
  public MessageState commandState() {
    if (facts.delay() == Delay.OPEN) {
      return MessageState.DELAYED;
    }
    MessageState state = state();
    return state == MessageState.RECEIPT ? outcomeState().orElse(state) : state;
  }

  /**
   * Returns whether the message belongs in the results of a search for a state. A failed or expired
   * message whose receipt has arrived matches its outcome as well as {@link MessageState#RECEIPT}.
   */
  boolean matches(MessageState wanted) {
    return state() == wanted
        || (state() == MessageState.RECEIPT
            && !facts.isExecuted()
            && outcomeState().equals(Optional.of(wanted)));
  }

  private Optional<MessageState> outcomeState() {
    return facts
        .outcome()
        .map(outcome ->
            switch (outcome) {
              case EXECUTED -> MessageState.EXECUTED;
              case FAILED -> MessageState.FAILED;
              case EXPIRED -> MessageState.EXPIRED;
            });
  }
}
