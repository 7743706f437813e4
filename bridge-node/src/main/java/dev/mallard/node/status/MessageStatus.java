package dev.mallard.node.status;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The status of a message, for users. The OpenAPI schema {@code MessageStatus} defines each word.
 */
public enum MessageStatus {
  PENDING,
  DELIVERED,
  PAYOUT_DELAYED,
  FAILED,
  EXPIRED,
  REFUND_PENDING,
  REFUND_NEEDS_RETRY,
  REFUND_DELAYED,
  REFUNDED,
  CANCELLED,
  UNKNOWN;

  /** Returns the name in JSON. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the status with the given JSON name, or empty if there is none. */
  public static Optional<MessageStatus> parse(String word) {
    return Arrays.stream(values()).filter(status -> status.word().equals(word)).findAny();
  }
}
