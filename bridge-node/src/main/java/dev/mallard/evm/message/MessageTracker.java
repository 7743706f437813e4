package dev.mallard.evm.message;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Tracks the messages from one chain to another by reading both chains directly, without a bridge
 * node.
 */
public record MessageTracker(DeployedChain source, DeployedChain destination)
    implements AutoCloseable {
  private static final ContractErrors ERRORS = new ContractErrors();

  /**
   * Connects to both chains.
   *
   * @throws IOException if a chain is unreachable
   */
  public static MessageTracker open(ChainFile source, ChainFile destination) throws IOException {
    DeployedChain sourceChain = DeployedChain.connect(source);
    try {
      return new MessageTracker(sourceChain, DeployedChain.connect(destination));
    } catch (IOException unreachable) {
      sourceChain.close();
      throw unreachable;
    }
  }

  /**
   * The entry counts of a stream, including system entries such as receipts.
   *
   * @param sent the number of entries that the source's Outbox has sent
   * @param arrived the number of entries that the destination's Inbox has accepted, whatever their
   *     outcome
   */
  public record Count(long sent, long arrived) {}

  public Count count() throws IOException {
    return new Count(source.sentTo(destination), destination.acceptedFrom(source));
  }

  /** The time, block and transaction in which a chain recorded an event. */
  public record ChainLocation(Instant at, long block, String transaction) {}

  /**
   * Returns when and in which transaction the source sent a message, or empty if no message has
   * that index yet.
   */
  public Optional<ChainLocation> departure(MessageId id) throws IOException {
    if (id.index() > source.sentTo(destination)) {
      return Optional.empty();
    }
    BigInteger index = BigInteger.valueOf(id.index());
    Optional<Log> sent =
        source.events(source.outbox(), Outbox.SENT_EVENT, destination.number(), index).newest();
    return sent.isEmpty() ? Optional.empty() : Optional.of(locationOf(source, sent.get()));
  }

  /**
   * The result of a message on its destination.
   *
   * @param reason a description of the failure, or an empty string if the message did not fail
   */
  public record Arrival(ChainLocation mark, Outcome outcome, String reason) {}

  /**
   * Returns the result of a message on the destination, or empty while the message is in flight.
   */
  public Optional<Arrival> arrival(MessageId id) throws IOException {
    if (id.index() > destination.acceptedFrom(source)) {
      return Optional.empty();
    }
    Optional<Log> delivered =
        destination
            .events(destination.inbox(), Inbox.DELIVERED_EVENT, source.number())
            .newest(log -> firstIndex(log) <= id.index());
    return delivered.isEmpty() ? Optional.empty() : Optional.of(arrival(id, delivered.get()));
  }

  private static long firstIndex(Log delivered) {
    return Inbox.getDeliveredEventFromLog(delivered).firstIndex.longValueExact();
  }

  private Arrival arrival(MessageId id, Log delivered) throws IOException {
    byte[] outcomes = Inbox.getDeliveredEventFromLog(delivered).outcomes;
    Outcome outcome = Outcome.ofCode(outcomes[(int) (id.index() - firstIndex(delivered))]);
    if (outcome != Outcome.FAILED) {
      return new Arrival(locationOf(destination, delivered), outcome, "");
    }
    Optional<Log> retried = newestEventSince(delivered, Inbox.RETRIED_EVENT, id);
    if (retried.isPresent()) {
      return new Arrival(locationOf(destination, retried.get()), Outcome.EXECUTED, "");
    }
    String reason =
        newestEventSince(delivered, Inbox.ENTRYFAILED_EVENT, id)
            .map(failed -> ERRORS.explain(Inbox.getEntryFailedEventFromLog(failed).reason))
            .orElse("");
    return new Arrival(locationOf(destination, delivered), outcome, reason);
  }

  /**
   * Returns the newest Inbox event of the given type for a message, searching from the block of its
   * delivery.
   */
  private Optional<Log> newestEventSince(Log delivered, Event event, MessageId id)
      throws IOException {
    return destination
        .events(destination.inbox(), event, source.number(), BigInteger.valueOf(id.index()))
        .since(delivered.getBlockNumber().longValueExact())
        .newest();
  }

  private static ChainLocation locationOf(DeployedChain deployment, Log log) throws IOException {
    long block = log.getBlockNumber().longValueExact();
    long seconds = deployment.chain().block(block).getTimestamp().longValueExact();
    return new ChainLocation(Instant.ofEpochSecond(seconds), block, log.getTransactionHash());
  }

  @Override
  public void close() {
    source.close();
    destination.close();
  }
}
