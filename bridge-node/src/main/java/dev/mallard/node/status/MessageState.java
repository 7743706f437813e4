package dev.mallard.node.status;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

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

  /** Returns the state's name as it appears in JSON. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the state with the given JSON name, or empty if there is none. */
  public static Optional<MessageState> parse(String word) {
    return Arrays.stream(values()).filter(state -> state.word().equals(word)).findAny();
  }
}
