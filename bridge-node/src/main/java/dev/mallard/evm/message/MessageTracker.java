package dev.mallard.evm.message;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/**
 * What two chains themselves say of the messages from one to the other; no bridge node is asked.
 */
public final class MessageTracker implements AutoCloseable {
  private static final ContractErrors ERRORS = new ContractErrors();

  private final ChainFile source;
  private final ChainFile destination;
  private final ChainClient here;
  private final ChainClient there;

  /**
   * @param here the source chain; closed with this
   * @param there the destination chain; closed with this
   */
  private MessageTracker(
      ChainFile source, ChainClient here, ChainFile destination, ChainClient there) {
    this.source = source;
    this.here = here;
    this.destination = destination;
    this.there = there;
  }

  /**
   * Opens both chains.
   *
   * @throws IOException if one doesn't answer
   */
  public static MessageTracker open(ChainFile source, ChainFile destination) throws IOException {
    ChainClient here = ChainClient.connect(source);
    try {
      ChainClient there = ChainClient.connect(destination);
      return new MessageTracker(source, here, destination, there);
    } catch (IOException away) {
      here.close();
      throw away;
    }
  }

  /**
   * How far the messages are, receipts among them.
   *
   * @param sent have left the source
   * @param arrived were taken up by the destination, whatever became of them
   */
  public record Count(long sent, long arrived) {}

  /** Counts messages. */
  public Count count() throws IOException {
    Outbox outbox = ContractViews.of(source, here).outbox();
    Inbox inbox = ContractViews.of(destination, there).inbox();
    return new Count(
        ask(outbox.stream(destination.number())).component1().longValueExact(),
        ask(inbox.stream(source.number())).component1().longValueExact());
  }

  /** Where a chain has something on record. */
  public record Mark(Instant at, long block, String transaction) {}

  /** Where a message left the source; empty if none has that number yet. */
  public Optional<Mark> departure(MessageId id) throws IOException {
    if (id.index() > count().sent()) {
      return Optional.empty();
    }
    Optional<Log> sent =
        new DeployedChain(source, here)
            .newestLog(
                source.outbox(),
                Outbox.SENT_EVENT,
                destination.number(),
                BigInteger.valueOf(id.index()));
    return sent.isEmpty() ? Optional.empty() : Optional.of(mark(here, sent.get()));
  }

  /**
   * What became of a message.
   *
   * @param reason in words if it failed, else empty
   */
  public record Arrival(Mark mark, Outcome outcome, String reason) {}

  /** What became of a message on the destination; empty as long as it is on its way. */
  public Optional<Arrival> arrival(MessageId id) throws IOException {
    if (id.index() > count().arrived()) {
      return Optional.empty();
    }
    Optional<Log> delivered =
        there.newestLog(
            destination.inbox().toHex(),
            Inbox.DELIVERED_EVENT,
            List.of(source.number()),
            destination.deploymentBlock(),
            log -> firstIndex(log) <= id.index());
    return delivered.isEmpty() ? Optional.empty() : Optional.of(arrival(id, delivered.get()));
  }

  private static long firstIndex(Log delivered) {
    return Inbox.getDeliveredEventFromLog(delivered).firstIndex.longValueExact();
  }

  private Arrival arrival(MessageId id, Log delivered) throws IOException {
    byte[] outcomes = Inbox.getDeliveredEventFromLog(delivered).outcomes;
    Outcome outcome = Outcome.ofCode(outcomes[(int) (id.index() - firstIndex(delivered))]);
    if (outcome != Outcome.FAILED) {
      return new Arrival(mark(there, delivered), outcome, "");
    }
    Optional<Log> again = since(delivered, Inbox.RETRIED_EVENT, id);
    if (again.isPresent()) {
      return new Arrival(mark(there, again.get()), Outcome.EXECUTED, "");
    }
    String reason =
        since(delivered, Inbox.ENTRYFAILED_EVENT, id)
            .map(failed -> ERRORS.explain(Inbox.getEntryFailedEventFromLog(failed).reason))
            .orElse("");
    return new Arrival(mark(there, delivered), outcome, reason);
  }

  /** What the Inbox has said of a message since it was delivered. */
  private Optional<Log> since(Log delivered, Event event, MessageId id) throws IOException {
    return there.newestLog(
        destination.inbox().toHex(),
        event,
        List.of(source.number(), BigInteger.valueOf(id.index())),
        delivered.getBlockNumber().longValueExact(),
        log -> true);
  }

  private static Mark mark(ChainClient chain, Log log) throws IOException {
    long block = log.getBlockNumber().longValueExact();
    long seconds = chain.block(block).getTimestamp().longValueExact();
    return new Mark(Instant.ofEpochSecond(seconds), block, log.getTransactionHash());
  }

  @Override
  public void close() {
    here.close();
    there.close();
  }
}
