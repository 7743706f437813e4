package dev.mallard.evm.message;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.contracts.Inbox;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.message.Arrival;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * Retries an entry that an Inbox has stored after a failure. That is either a message whose sender
 * asked for it to be stored, or a message's receipt (its response) that the sending contract failed
 * to handle.
 */
public final class MessageRetry {
  /**
   * The gas estimate for a retry transaction. It includes {@code Inbox.RETRY_GAS}, which the Inbox
   * requires to be available.
   */
  private static final long GAS = 2_300_000;

  private final WritableChain destinationChain;
  private final Inbox inbox;
  private final Sent sent;
  private final RemoteFunctionCall<?> call;

  private MessageRetry(Sent sent, WritableChain destination) {
    this.destinationChain = destination;
    this.inbox = destination.inbox();
    this.sent = sent;
    this.call = inbox.retry(BigInteger.valueOf(sent.stream().source().value()), sent.forInbox());
  }

  /**
   * Returns a plan that retries a failed message on the destination. If that is not possible, the
   * plan retries the message's receipt on the source, provided that the sending contract failed to
   * handle it.
   *
   * @return empty if the message was executed and nothing is left to retry
   * @throws IOException with the reason, if no retry is possible
   */
  public static Optional<TransactionPlan> plan(
      MessageId id, WritableChain source, WritableChain destination) throws IOException {
    Sent sent = SentSearch.of(id, source);
    MessageRetry message = new MessageRetry(sent, destination);
    // If the message cannot be retried, the error is postponed: a retry of its receipt on the
    // source may still be possible.
    Optional<String> obstacle = Optional.empty();
    if (message.isKept()) {
      obstacle = message.obstacle();
      if (obstacle.isEmpty()) {
        return Optional.of(message.toPlan("retry message " + id));
      }
    }
    Optional<MessageRetry> response = unhandledResponse(id, source, destination);
    if (response.isPresent()) {
      String name = "the response to " + id + " (message " + response.get().sent.id() + ")";
      Optional<String> refusal = response.get().obstacle();
      if (refusal.isEmpty()) {
        return Optional.of(response.get().toPlan("retry " + name));
      }
      if (obstacle.isEmpty()) {
        throw new IOException(name + " cannot be retried: " + refusal.get());
      }
    }
    if (obstacle.isPresent()) {
      throw new IOException("message " + id + " cannot be retried: " + obstacle.get());
    }
    requireExecuted(sent, source, destination);
    return Optional.empty();
  }

  private static Optional<MessageRetry> unhandledResponse(
      MessageId id, WritableChain source, WritableChain destination) throws IOException {
    BigInteger index = BigInteger.valueOf(id.index());
    Optional<Inbox.AnswerReceivedEventResponse> unhandled =
        source
            .events(source.inbox(), Inbox.ANSWERRECEIVED_EVENT, destination.number(), index)
            .newest()
            .map(Inbox::getAnswerReceivedEventFromLog)
            .filter(answer -> !answer.handled);
    if (unhandled.isEmpty()) {
      return Optional.empty();
    }
    MessageId back = new MessageId(id.stream().reverse(), unhandled.get().entry.longValueExact());
    MessageRetry response = new MessageRetry(SentSearch.of(back, destination), source);
    return response.isKept() ? Optional.of(response) : Optional.empty();
  }

  private static void requireExecuted(Sent sent, WritableChain source, WritableChain destination)
      throws IOException {
    MessageId id = sent.id();
    Arrival arrival =
        new MessageTracker(source, destination)
            .arrival(id)
            .orElseThrow(() ->
                new IOException(
                    "message "
                        + id
                        + " has not been delivered: wait, or run `mallard deliver "
                        + id
                        + "`"));
    if (arrival.outcome() != Outcome.EXECUTED) {
      throw new IOException(
          "message "
              + id
              + (arrival.outcome() == Outcome.FAILED
                  ? " failed (" + arrival.reason() + ")"
                  : " expired")
              + ", and the Inbox has not kept it: "
              + (sent.transfer(source.file()).isPresent()
                  ? "a transfer is refunded instead"
                  : "its sender must send it again"));
    }
    if (destination
        .file()
        .gateway()
        .filter(gateway -> Bytes.wrap(gateway.toBytes()).equals(sent.entry().recipient()))
        .isPresent()) {
      throw new IOException(
          "message "
              + id
              + " has reached the ERC-7786 gateway, which stores its own failures: use `mallard"
              + " gateway retry "
              + id
              + "`");
    }
  }

  private boolean isKept() throws IOException {
    return sent.keptUntil(inbox).signum() > 0;
  }

  private Optional<String> obstacle() throws IOException {
    BigInteger until = sent.keptUntil(inbox);
    if (until.compareTo(ChainTime.now(destinationChain.chain())) < 0) {
      return Optional.of("the Inbox kept it only until " + ChainTime.instant(until));
    }
    if (destinationChain.chain().hasCode(destinationChain.wallet().address())) {
      return Optional.of(
          "the Inbox accepts no retry from an account with code (EIP-7702): use another --key");
    }
    return destinationChain.wallet().revertReason(inbox, call);
  }

  private TransactionPlan toPlan(String description) {
    return destinationChain.plan(
        List.of(
            new Step(
                description, GAS, () -> !isKept(), destinationChain.transaction(inbox, call))));
  }
}
