package dev.mallard.rest.follow;

import dev.mallard.rest.ApiClient;
import dev.mallard.rest.ApiException;
import dev.mallard.rest.MessagesApi;
import dev.mallard.rest.model.Message;
import dev.mallard.rest.model.MessageStatus;
import dev.mallard.rest.model.Problem;
import dev.mallard.rest.model.Unknown;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/** One node's response about a message: either the message or an error. */
record NodeReply(
    Optional<Message> message,
    Optional<ApiException> error,
    Optional<Unknown> unknown,
    boolean isNotServed) {
  private static final String NO_SUCH_STREAM = "urn:mallard:problem:no-such-stream";
  private static final long ROUTE_TRANSFER_BYTES = 100;
  private static final int NOT_FOUND = 404;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;

  /** How useful a response is, best first. */
  enum Rank {
    DIVERGED,
    COMPLETE,
    STATUS_KNOWN,
    STATUS_AWAITED,
    MESSAGE_AWAITED,
    STATUS_LOST,
    MESSAGE_LOST
  }

  static NodeReply read(ApiClient node, String id) throws InterruptedException {
    try {
      Message message = new MessagesApi(node).message(id, null);
      if (message == null || message.getIsFinal() == null) {
        throw new ApiException("the response is not a bridge node's message");
      }
      if (message.getStatus() == null) {
        throw new ApiException("the node is too old to report a message's status");
      }
      return new NodeReply(
          Optional.of(message),
          Optional.empty(),
          Optional.ofNullable(message.getUnknown()),
          /* isNotServed= */ false);
    } catch (ApiException error) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      Optional<Problem> problem = problemIn(node, error);
      return new NodeReply(
          Optional.empty(),
          Optional.of(error),
          problem.map(Problem::getUnknown),
          problem
              .filter(found -> NO_SUCH_STREAM.equals(String.valueOf(found.getType())))
              .isPresent());
    }
  }

  private static Optional<Problem> problemIn(ApiClient node, ApiException error) {
    try {
      return Optional.ofNullable(error.getResponseBody())
          .map(body -> node.getObjectMapper().readValue(body, Problem.class));
    } catch (JacksonException notFromANode) {
      return Optional.empty();
    }
  }

  /** Returns whether this is an error that a later request would get too, such as a wrong token. */
  boolean isRefused() {
    return error
        .filter(failure -> !(failure.getCause() instanceof IOException))
        .map(ApiException::getCode)
        .filter(code -> code != NOT_FOUND && code != TOO_MANY_REQUESTS && code < SERVER_ERROR)
        .isPresent();
  }

  /** Returns the message if its status is known. */
  Optional<Message> known() {
    return message.filter(found -> found.getStatus() != MessageStatus.UNKNOWN);
  }

  /**
   * Returns whether a gap keeps the node from reporting more. A node that lacks only the receipt
   * still sees a release or a retry.
   */
  boolean isStuck() {
    boolean canChange =
        known()
            .filter(found ->
                found.getStatus() == MessageStatus.PAYOUT_DELAYED
                    || Boolean.TRUE.equals(found.getIsRetryable()))
            .isPresent();
    return !canChange
        && unknown.filter(gap -> gap.getReason() != Unknown.ReasonEnum.NOT_READ).isPresent();
  }

  /**
   * A node that has missed the delivery may call the message pending forever. One of release 0.5.0
   * calls an unlisted route's transfer delivered, even while its payout waits.
   */
  boolean isBehind(NodeReply other) {
    if (message.isEmpty()
        || rank() == Rank.DIVERGED
        || other.message.map(Message::getOutcome).isEmpty()) {
      return false;
    }
    Message own = message.get();
    boolean mayBeRouted =
        own.getTransfer() == null && Objects.equals(own.getPayloadBytes(), ROUTE_TRANSFER_BYTES);
    return own.getStatus() == MessageStatus.PENDING || (mayBeRouted && other.known().isEmpty());
  }

  Rank rank() {
    if (unknown.filter(gap -> gap.getReason() == Unknown.ReasonEnum.DIVERGED).isPresent()) {
      return Rank.DIVERGED;
    }
    if (known().isPresent()) {
      return unknown.isPresent() ? Rank.STATUS_KNOWN : Rank.COMPLETE;
    }
    if (message.isPresent()) {
      return isStuck() ? Rank.STATUS_LOST : Rank.STATUS_AWAITED;
    }
    return isStuck() ? Rank.MESSAGE_LOST : Rank.MESSAGE_AWAITED;
  }
}
