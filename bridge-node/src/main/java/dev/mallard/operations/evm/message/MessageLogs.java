package dev.mallard.operations.evm.message;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.ChainLocation;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/** Reads messages from the logs of one EVM chain. */
public record MessageLogs(DeployedChain deployment) {
  private static final ContractErrors ERRORS = new ContractErrors();

  /** Finds where the chain sent a message. */
  public Lookup<ChainLocation> departure(MessageId id) throws IOException {
    RsmId destination = id.stream().destination();
    if (id.index() > new SentSearch(deployment, number(destination)).count()) {
      return new Lookup.NotYet<>();
    }
    Optional<Log> sent =
        deployment
            .events(
                deployment.file().outbox(),
                Outbox.SENT_EVENT,
                number(destination),
                BigInteger.valueOf(id.index()))
            .newest();
    return sent.isEmpty() ? missingLog() : new Lookup.Found<>(locationOf(sent.get()));
  }

  /** Finds the outcome of an incoming message. */
  public Lookup<Arrival> arrival(MessageId id) throws IOException {
    RsmId source = id.stream().source();
    if (id.index() > deployment.inboxStream(source).accepted().count()) {
      return new Lookup.NotYet<>();
    }
    Optional<Log> delivered =
        deployment
            .events(deployment.file().inbox(), Inbox.DELIVERED_EVENT, number(source))
            .newest(log -> firstIndex(log) <= id.index())
            .filter(log -> InboxReader.DELIVERED.decode(log).count() >= id.index());
    return delivered.isEmpty() ? missingLog() : new Lookup.Found<>(outcomeIn(id, delivered.get()));
  }

  private <T> Lookup<T> missingLog() {
    return new Lookup.Unavailable<>(
        deployment.rpcLabel()
            + " lacks the log: use one that keeps all logs, and check deployment-block",
        /* mayBeLate= */ true);
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }

  private static long firstIndex(Log delivered) {
    return InboxReader.DELIVERED.decode(delivered).firstIndex();
  }

  private Arrival outcomeIn(MessageId id, Log delivered) throws IOException {
    byte[] outcomes = InboxReader.DELIVERED.decode(delivered).outcomes().toArrayUnsafe();
    Outcome outcome = Outcome.ofCode(outcomes[(int) (id.index() - firstIndex(delivered))]);
    if (outcome != Outcome.FAILED) {
      return new Arrival(locationOf(delivered), outcome, "");
    }
    Optional<Log> retried = newestEventSince(delivered, Inbox.RETRIED_EVENT, id);
    if (retried.isPresent()) {
      return new Arrival(locationOf(retried.get()), Outcome.EXECUTED, "");
    }
    String reason =
        newestEventSince(delivered, Inbox.ENTRYFAILED_EVENT, id)
            .map(failed -> ERRORS.explain(InboxReader.ENTRY_FAILED.decode(failed).toArray()))
            .orElse("");
    return new Arrival(locationOf(delivered), outcome, reason);
  }

  /**
   * Returns the newest Inbox event of the given type for a message, searching from the block of its
   * delivery.
   */
  private Optional<Log> newestEventSince(Log delivered, Event event, MessageId id)
      throws IOException {
    return deployment
        .events(
            deployment.file().inbox(),
            event,
            number(id.stream().source()),
            BigInteger.valueOf(id.index()))
        .since(delivered.getBlockNumber().longValueExact())
        .newest();
  }

  private ChainLocation locationOf(Log log) throws IOException {
    long block = log.getBlockNumber().longValueExact();
    long seconds = deployment.chain().timeOf(block);
    return new ChainLocation(Instant.ofEpochSecond(seconds), block, log.getTransactionHash());
  }
}
