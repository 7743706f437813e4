package dev.mallard.evm.message;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.gateway.GatewayContract;
import dev.mallard.evm.gateway.GatewayMessages;
import dev.mallard.family.message.Arrival;
import dev.mallard.family.message.ChainLocation;
import dev.mallard.family.message.ClaimState;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.message.MessageReader;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/** Reads messages from the logs of one EVM chain. Closing it closes the chain's client. */
public record EvmMessageReader(DeployedChain deployment) implements MessageReader {
  private static final ContractErrors ERRORS = new ContractErrors();

  @Override
  public long sentTo(RsmId destination) throws IOException {
    return ContractState.outgoing(deployment.outbox(), number(destination))
        .count()
        .longValueExact();
  }

  @Override
  public Received receivedFrom(RsmId source) throws IOException {
    return new Received(
        ContractState.incoming(deployment.inbox(), number(source)).count().longValueExact(), 0);
  }

  @Override
  public Lookup<ChainLocation> departure(MessageId id, Optional<Instant> near) throws IOException {
    RsmId destination = id.stream().destination();
    if (id.index() > sentTo(destination)) {
      return new Lookup.NotYet<>();
    }
    Optional<Log> sent =
        deployment
            .events(
                deployment.outbox(),
                Outbox.SENT_EVENT,
                number(destination),
                BigInteger.valueOf(id.index()))
            .newest();
    return sent.isEmpty() ? missingLog() : new Lookup.Found<>(locationOf(sent.get()));
  }

  @Override
  public Lookup<Arrival> arrival(MessageId id, Optional<Instant> near) throws IOException {
    RsmId source = id.stream().source();
    if (id.index() > receivedFrom(source).accepted()) {
      return new Lookup.NotYet<>();
    }
    Optional<Log> delivered =
        deployment
            .events(deployment.inbox(), Inbox.DELIVERED_EVENT, number(source))
            .newest(log -> firstIndex(log) <= id.index())
            .filter(
                log -> Inbox.getDeliveredEventFromLog(log).count.longValueExact() >= id.index());
    return delivered.isEmpty() ? missingLog() : new Lookup.Found<>(outcomeIn(id, delivered.get()));
  }

  @Override
  public Optional<ClaimState> claim(MessageId id, int answeredBytesMax) throws IOException {
    return CancelledMessage.read(id, deployment).state(answeredBytesMax);
  }

  @Override
  public Optional<String> gatewayFailure(MessageId id, long fromBlock) throws IOException {
    return new GatewayMessages(GatewayContract.open(deployment)).failure(id, fromBlock);
  }

  private <T> Lookup<T> missingLog() {
    return new Lookup.Unavailable<>(
        "the RPC of chain "
            + deployment.id()
            + " lacks the log: use one that keeps all logs, and check deployment-block");
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }

  private static long firstIndex(Log delivered) {
    return Inbox.getDeliveredEventFromLog(delivered).firstIndex.longValueExact();
  }

  private Arrival outcomeIn(MessageId id, Log delivered) throws IOException {
    byte[] outcomes = Inbox.getDeliveredEventFromLog(delivered).outcomes;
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
            .map(failed -> ERRORS.explain(Inbox.getEntryFailedEventFromLog(failed).reason))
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
            deployment.inbox(), event, number(id.stream().source()), BigInteger.valueOf(id.index()))
        .since(delivered.getBlockNumber().longValueExact())
        .newest();
  }

  ChainLocation locationOf(Log log) throws IOException {
    long block = log.getBlockNumber().longValueExact();
    long seconds = deployment.chain().block(block).getTimestamp().longValueExact();
    return new ChainLocation(Instant.ofEpochSecond(seconds), block, log.getTransactionHash());
  }

  @Override
  public void close() {
    deployment.close();
  }
}
