package dev.mallard.evm.message;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.contracts.Inbox;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Runs again what an Inbox has kept: a failed message whose sender asked for that, or a response
 * that the sender's contract did not take.
 */
public final class MessageRetry {
  /** {@code Inbox.RETRY_GAS} must be at hand. */
  private static final long GAS = 2_300_000;

  private final ChainEnd end;
  private final Inbox inbox;
  private final Sent sent;
  private final String data;

  private MessageRetry(Sent sent, ChainEnd destination) {
    this.end = destination;
    this.inbox = destination.contracts().inbox();
    this.sent = sent;
    this.data =
        inbox
            .retry(BigInteger.valueOf(sent.stream().source().value()), sent.forInbox())
            .encodeFunctionCall();
  }

  /**
   * The retry of a message, or else of its response.
   *
   * @return empty if it was executed, and nothing of it is left to run
   * @throws IOException if it cannot run, with the cause
   */
  public static Optional<TransactionPlan> plan(MessageId id, ChainEnd source, ChainEnd destination)
      throws IOException {
    Sent sent = SentSearch.of(id, source.deployed());
    MessageRetry message = new MessageRetry(sent, destination);
    // A message that can run no more may still have a response that can.
    Optional<String> obstacle = Optional.empty();
    if (message.isKept()) {
      obstacle = message.obstacle();
      if (obstacle.isEmpty()) {
        return Optional.of(message.work("retry message " + id));
      }
    }
    Optional<MessageRetry> response = untakenResponse(id, source, destination);
    if (response.isPresent()) {
      String name = "the response to " + id + " (message " + response.get().sent.id() + ")";
      Optional<String> refusal = response.get().obstacle();
      if (refusal.isEmpty()) {
        return Optional.of(response.get().work("retry " + name));
      }
      if (obstacle.isEmpty()) {
        throw new IOException(name + " cannot be retried: " + refusal.get());
      }
    }
    if (obstacle.isPresent()) {
      throw new IOException("message " + id + " cannot be retried: " + obstacle.get());
    }
    requireExecuted(sent, source.file(), destination.file());
    return Optional.empty();
  }

  private static Optional<MessageRetry> untakenResponse(
      MessageId id, ChainEnd source, ChainEnd destination) throws IOException {
    Optional<Inbox.AnswerReceivedEventResponse> untaken =
        source
            .deployed()
            .newestLog(
                source.file().inbox(),
                Inbox.ANSWERRECEIVED_EVENT,
                destination.deployed().id(),
                BigInteger.valueOf(id.index()))
            .map(Inbox::getAnswerReceivedEventFromLog)
            .filter(answer -> !answer.handled);
    if (untaken.isEmpty()) {
      return Optional.empty();
    }
    MessageId back = new MessageId(id.stream().reverse(), untaken.get().entry.longValueExact());
    MessageRetry response = new MessageRetry(SentSearch.of(back, destination.deployed()), source);
    return response.isKept() ? Optional.of(response) : Optional.empty();
  }

  private static void requireExecuted(Sent sent, ChainFile source, ChainFile destination)
      throws IOException {
    MessageId id = sent.id();
    try (MessageTracker records = MessageTracker.open(source, destination)) {
      MessageTracker.Arrival arrival =
          records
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
                + (sent.transfer(source).isPresent()
                    ? "a transfer is refunded instead"
                    : "its sender must send it again"));
      }
    }
    if (destination
        .gateway()
        .filter(gateway -> Bytes.wrap(gateway.toBytes()).equals(sent.entry().recipient()))
        .isPresent()) {
      throw new IOException(
          "message "
              + id
              + " has reached the ERC-7786 gateway, which stores its own failures: use `mallard gateway retry "
              + id
              + "`");
    }
  }

  private boolean isKept() throws IOException {
    return sent.keptUntil(inbox).signum() > 0;
  }

  private Optional<String> obstacle() throws IOException {
    BigInteger until = sent.keptUntil(inbox);
    if (until.compareTo(ChainTime.now(end.chain())) < 0) {
      return Optional.of("the Inbox kept it only until " + PinnedChain.instant(until));
    }
    if (end.chain().hasCode(end.admin().address())) {
      return Optional.of(
          "the Inbox takes no retry from an account with code (EIP-7702): use another --key");
    }
    return end.chain().refusal(end.admin().address(), inbox.getContractAddress(), data);
  }

  private TransactionPlan work(String what) {
    Step.Act act =
        () -> end.chain().transact(end.admin(), inbox.getContractAddress(), BigInteger.ZERO, data);
    return end.plan(List.of(new Step(what, GAS, () -> !isKept(), act)));
  }
}
