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
 * A message's progress, summarized in one word. Storage and execution are kept apart ([G-7]):
 * {@link #HELD} means that this destination node has stored the message, {@link #QUACKED} that a
 * quorum of the destination has, and {@link #EXECUTED} that the Inbox has run it.
 */
public enum MessageState {
  SENT,
  FINALIZED,
  CERTIFIED,
  CROSSED,
  HELD,
  QUACKED,
  /** The Inbox accepted the message, and the recipient ran. */
  EXECUTED,
  /**
   * The message was executed, but the payout of its tokens is delayed at the destination. Its
   * receipt may have arrived.
   */
  DELAYED,
  /**
   * The Inbox accepted the message, and the recipient failed or the delayed payout was cancelled.
   */
  FAILED,
  /** The Inbox accepted the message after its deadline. */
  EXPIRED,
  RECEIPT;

  /**
   * How long after a message's last recorded stage the node still expects status details from the
   * remote chain's nodes. After that, {@link #isFinal} no longer waits for them.
   */
  private static final long REMOTE_STATUS_MILLIS_MAX = TimeUnit.DAYS.toMillis(1);

  /**
   * How long after a message's receipt has arrived the node still expects to learn the hash of the
   * delivery transaction. After that, {@link #isFinal} no longer waits for it. A successful token
   * transfer gets {@link #REMOTE_STATUS_MILLIS_MAX} instead, because its payout may be delayed.
   */
  private static final long DETAILS_MILLIS_MAX = TimeUnit.MINUTES.toMillis(1);

  /** Returns the state's name as it appears in JSON. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the state with the given JSON name, or empty if there is none. */
  public static Optional<MessageState> parse(String word) {
    return Arrays.stream(values()).filter(state -> state.word().equals(word)).findAny();
  }

  /**
   * Returns whether a message belongs in the results of a search for this state. A failed or
   * expired message whose receipt has arrived matches {@link #FAILED} or {@link #EXPIRED} as well
   * as {@link #RECEIPT}.
   */
  public boolean isOf(MessageRecord message) {
    MessageState state = of(message);
    return state == this
        || (state == RECEIPT
            && (this == FAILED || this == EXPIRED)
            && message.status().outcome().map(MessageState::of).equals(Optional.of(this)));
  }

  /** Returns a message's current state. */
  public static MessageState of(MessageRecord message) {
    MessageOutcome progress = message.status();
    if (progress.isExecuted() && progress.delay().isPresent()) {
      switch (progress.delay().get().state()) {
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
        progress.times().keySet().stream().max(Comparator.naturalOrder()).orElse(MessageStage.SENT);
    return switch (last) {
      case SENT -> SENT;
      case FINALIZED -> FINALIZED;
      case CERTIFIED -> CERTIFIED;
      case CROSSED -> CROSSED;
      case HELD -> HELD;
      case QUACKED -> QUACKED;
      case EXECUTED -> progress.outcome().map(MessageState::of).orElse(EXECUTED);
      case RECEIPT -> RECEIPT;
    };
  }

  /**
   * Returns whether this node expects no further change to a message's status. Some facts must come
   * from the remote chain's nodes: the source needs the execution result and whether tokens are
   * delayed, and the destination needs the receipt's arrival. The wait for them is limited, because
   * the remote nodes prune old messages too.
   */
  public static boolean isFinal(MessageRecord message) {
    MessageOutcome progress = message.status();
    if (message.isRetryable()
        || message.delayedOn().isPresent()
        || progress.untakenAnswer().isPresent()) {
      return false;
    }
    boolean isReported = progress.has(MessageStage.RECEIPT) || !message.isAnswered();
    boolean isAtSource = progress.has(MessageStage.FINALIZED);
    if (progress.has(MessageStage.EXECUTED)) {
      return isReported || (!isAtSource && isOlder(progress, REMOTE_STATUS_MILLIS_MAX));
    }
    boolean mayWait = message.transfer().isPresent() && progress.isExecuted();
    return progress.has(MessageStage.RECEIPT)
        && isOlder(progress, mayWait ? REMOTE_STATUS_MILLIS_MAX : DETAILS_MILLIS_MAX);
  }

  private static boolean isOlder(MessageOutcome progress, long millis) {
    long newest = progress.times().values().stream().mapToLong(Long::longValue).max().orElse(0);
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
