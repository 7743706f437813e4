package dev.mallard.evm.message;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.contracts.Inbox;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.message.Arrival;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.message.MessageReader;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.Log;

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
  private final MessageId id;
  private final OutboxEntry entry;
  private final RemoteFunctionCall<?> call;

  private MessageRetry(MessageId id, OutboxEntry entry, WritableChain destination) {
    this.destinationChain = destination;
    this.inbox = destination.inbox();
    this.id = id;
    this.entry = entry;
    this.call =
        inbox.retry(BigInteger.valueOf(id.stream().source().value()), InboxCalls.entry(entry));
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
    MessageRetry message = new MessageRetry(id, sent.entry(), destination);
    // If the message cannot be retried, the error is postponed: a retry of its receipt on the
    // source may still be possible.
    Optional<String> obstacle = Optional.empty();
    if (message.isKept()) {
      obstacle = message.obstacle();
      if (obstacle.isEmpty()) {
        return Optional.of(message.toPlan("retry message " + id));
      }
    }
    Optional<MessageRetry> response =
        unhandledResponse(id, source, new EvmMessageReader(destination));
    if (response.isPresent() && (obstacle.isEmpty() || response.get().obstacle().isEmpty())) {
      return Optional.of(response.get().planAsResponseTo(id));
    }
    if (obstacle.isPresent()) {
      throw new IOException("message " + id + " cannot be retried: " + obstacle.get());
    }
    requireExecuted(sent, source, destination);
    return Optional.empty();
  }

  /**
   * Returns a plan that retries the response to a message whose destination is of any family.
   *
   * @return empty if the source keeps no response to the message
   * @throws IOException with the reason, if the response cannot be read or retried
   */
  public static Optional<TransactionPlan> planResponse(
      MessageId id, WritableChain source, MessageReader destination) throws IOException {
    if (id.index() > new EvmMessageReader(source).sentTo(id.stream().destination())) {
      throw new IOException("message " + id + " has not been sent: check the ID");
    }
    Optional<MessageRetry> response = unhandledResponse(id, source, destination);
    return response.isEmpty() ? Optional.empty() : Optional.of(response.get().planAsResponseTo(id));
  }

  private TransactionPlan planAsResponseTo(MessageId message) throws IOException {
    String name = describeResponse(message, id);
    Optional<String> refusal = obstacle();
    if (refusal.isPresent()) {
      throw new IOException(name + " cannot be retried: " + refusal.get());
    }
    return toPlan("retry " + name);
  }

  private static String describeResponse(MessageId message, MessageId response) {
    return "the response to " + message + " (message " + response + ")";
  }

  private static Optional<MessageRetry> unhandledResponse(
      MessageId id, WritableChain source, MessageReader destination) throws IOException {
    BigInteger remote = BigInteger.valueOf(id.stream().destination().value());
    Optional<Log> unhandled =
        source
            .events(
                source.inbox(), Inbox.ANSWERRECEIVED_EVENT, remote, BigInteger.valueOf(id.index()))
            .newest()
            .filter(log -> !Inbox.getAnswerReceivedEventFromLog(log).handled);
    if (unhandled.isEmpty()) {
      return Optional.empty();
    }
    long index = Inbox.getAnswerReceivedEventFromLog(unhandled.get()).entry.longValueExact();
    MessageId back = new MessageId(id.stream().reverse(), index);
    Instant arrived = new EvmMessageReader(source).locationOf(unhandled.get()).at();
    Lookup<OutboxEntry> lookup = destination.entry(back, Optional.of(arrived));
    if (!(lookup instanceof Lookup.Found<OutboxEntry>(OutboxEntry sent))) {
      throw new IOException(
          describeResponse(id, back)
              + " cannot be read: "
              + lookup.obstacle().orElse("chain " + remote + " does not show it as sent"));
    }
    MessageRetry response = new MessageRetry(back, sent, source);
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

  private BigInteger keptUntil() throws IOException {
    return SentSearch.keptUntil(inbox, id.stream().source(), entry);
  }

  private boolean isKept() throws IOException {
    return keptUntil().signum() > 0;
  }

  private Optional<String> obstacle() throws IOException {
    BigInteger until = keptUntil();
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
