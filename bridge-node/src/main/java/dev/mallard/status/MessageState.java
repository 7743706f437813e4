package dev.mallard.status;

import dev.mallard.chain.Outcome;
import dev.mallard.store.index.MessageOutcome;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.index.MessageStage;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How far a message is, in one word; {@link #HELD}, {@link #QUACKED} and {@link #EXECUTED} are
 * different things ([G-7]).
 */
public enum MessageState {
  SENT,
  FINALIZED,
  CERTIFIED,
  CROSSED,
  HELD,
  QUACKED,
  /** Accepted by the Inbox, and the recipient ran. */
  EXECUTED,
  /** The same, but the tokens that it brought wait there. Its receipt may have come. */
  DELAYED,
  /** Accepted by the Inbox, and the recipient failed. */
  FAILED,
  /** Accepted by the Inbox after its deadline. */
  EXPIRED,
  RECEIPT;

  /** So long one waits for what only the other chain's nodes know. */
  private static final long HEARSAY_MILLIS_MAX = TimeUnit.DAYS.toMillis(1);

  /** And so long for what changes nothing: which transaction has delivered it. */
  private static final long DETAILS_MILLIS_MAX = TimeUnit.MINUTES.toMillis(1);

  /** As JSON spells it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Empty if the word is none of them. */
  public static Optional<MessageState> parse(String word) {
    return Arrays.stream(values()).filter(state -> state.word().equals(word)).findAny();
  }

  /**
   * Whether who looks for this state wants to see a message: what has failed or expired also after
   * its receipt came.
   */
  public boolean isOf(MessageRecord message) {
    MessageState state = of(message);
    return state == this
        || (state == RECEIPT
            && (this == FAILED || this == EXPIRED)
            && message.fate().outcome().map(MessageState::of).equals(Optional.of(this)));
  }

  /** The state that a message is in. */
  public static MessageState of(MessageRecord message) {
    MessageOutcome fate = message.fate();
    if (fate.isExecuted() && fate.delay().isPresent()) {
      switch (fate.delay().get().state()) {
        case LIMIT, PAUSE -> {
          return DELAYED;
        }
        case CANCELLED -> {
          return FAILED;
        }
        case RELEASED -> {}
      }
    }
    MessageStage last =
        fate.times().keySet().stream().max(Comparator.naturalOrder()).orElse(MessageStage.SENT);
    return switch (last) {
      case SENT -> SENT;
      case FINALIZED -> FINALIZED;
      case CERTIFIED -> CERTIFIED;
      case CROSSED -> CROSSED;
      case HELD -> HELD;
      case QUACKED -> QUACKED;
      case EXECUTED -> fate.outcome().map(MessageState::of).orElse(EXECUTED);
      case RECEIPT -> RECEIPT;
    };
  }

  /**
   * Whether this node expects to learn nothing more of a message. What it does not see itself it
   * must have heard: at the source how it was executed, and whether its tokens wait; at the
   * destination that the receipt came. But not for ever: the other chain's nodes forget, too.
   */
  public static boolean isFinal(MessageRecord message) {
    MessageOutcome fate = message.fate();
    if (message.mayRunAgain()
        || message.waitsAt().isPresent()
        || fate.untakenAnswer().isPresent()) {
      return false;
    }
    boolean isReported = fate.has(MessageStage.RECEIPT) || !message.isAnswered();
    boolean isAtSource = fate.has(MessageStage.FINALIZED);
    if (fate.has(MessageStage.EXECUTED)) {
      return isReported || (!isAtSource && isOlder(fate, HEARSAY_MILLIS_MAX));
    }
    boolean mayWait = message.transfer().isPresent() && fate.isExecuted();
    return fate.has(MessageStage.RECEIPT)
        && isOlder(fate, mayWait ? HEARSAY_MILLIS_MAX : DETAILS_MILLIS_MAX);
  }

  private static boolean isOlder(MessageOutcome fate, long millis) {
    long newest = fate.times().values().stream().mapToLong(Long::longValue).max().orElse(0);
    return System.currentTimeMillis() - newest > millis;
  }

  private static MessageState of(Outcome outcome) {
    return switch (outcome) {
      case EXECUTED -> EXECUTED;
      case FAILED -> FAILED;
      case EXPIRED -> EXPIRED;
    };
  }
}
