package dev.mallard.rest.follow;

import dev.mallard.rest.model.Message;
import dev.mallard.rest.model.MessageError;
import dev.mallard.rest.model.MessageStatus;
import dev.mallard.rest.model.Outcome;
import dev.mallard.rest.model.Stage.StageEnum;
import dev.mallard.rest.model.Transfer;
import dev.mallard.rest.model.Unknown;

/** Derives the status of a message from a node up to release 0.3.0, which sends none. */
final class LegacyStatus {
  private LegacyStatus() {}

  /** Sets the message's {@code status} and {@code unknown}, unless the node has sent a status. */
  static Message addTo(Message message) {
    if (message.getStatus() != null) {
      return message;
    }
    message.setStatus(derive(message));
    if (message.getStatus() == MessageStatus.UNKNOWN) {
      message.setUnknown(
          new Unknown()
              .reason(
                  message.getIsFinal() ? Unknown.ReasonEnum.REMOTE : Unknown.ReasonEnum.NOT_READ)
              .detail("the other chain's nodes have not reported the message's status"));
      message.setIsFinal(false);
    }
    return message;
  }

  private static MessageStatus derive(Message message) {
    if (message.getOutcome() == null) {
      return unlessAbandoned(message, MessageStatus.PENDING);
    }
    boolean isExecuted = message.getOutcome() == Outcome.EXECUTED;
    Transfer transfer = message.getTransfer();
    if (transfer == null) {
      return isExecuted ? MessageStatus.DELIVERED : failure(message);
    }
    if (transfer.getWaits() != null) {
      return isExecuted ? MessageStatus.PAYOUT_DELAYED : MessageStatus.REFUND_DELAYED;
    }
    MessageError error = message.getError();
    if (error != null && "Cancelled".equals(error.getName())) {
      return MessageStatus.CANCELLED;
    }
    return isExecuted ? ifConfirmed(message, MessageStatus.DELIVERED) : refund(message, transfer);
  }

  private static MessageStatus refund(Message message, Transfer transfer) {
    if (Boolean.TRUE.equals(transfer.getWasDelayed())) {
      return MessageStatus.REFUNDED;
    }
    if (Boolean.TRUE.equals(message.getIsReportedByClaim())) {
      return failure(message);
    }
    if (message.getUntakenAnswer() != null) {
      return MessageStatus.REFUND_NEEDS_RETRY;
    }
    return has(message, StageEnum.RECEIPT)
        ? MessageStatus.REFUNDED
        : unlessAbandoned(message, MessageStatus.REFUND_PENDING);
  }

  private static MessageStatus failure(Message message) {
    if (Boolean.TRUE.equals(message.getIsRetryable())) {
      return ifConfirmed(message, MessageStatus.FAILED);
    }
    return message.getOutcome() == Outcome.EXPIRED ? MessageStatus.EXPIRED : MessageStatus.FAILED;
  }

  /** A receipt reports neither a delayed payout nor a retry; only the destination does. */
  private static MessageStatus ifConfirmed(Message message, MessageStatus status) {
    return has(message, StageEnum.EXECUTED) ? status : MessageStatus.UNKNOWN;
  }

  /** These nodes call a message final when they stop waiting for the other chain's nodes. */
  private static MessageStatus unlessAbandoned(Message message, MessageStatus status) {
    return message.getIsFinal() ? MessageStatus.UNKNOWN : status;
  }

  private static boolean has(Message message, StageEnum wanted) {
    return message.getStages().stream().anyMatch(stage -> stage.getStage() == wanted);
  }
}
