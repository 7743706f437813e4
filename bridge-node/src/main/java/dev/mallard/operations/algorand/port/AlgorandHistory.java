package dev.mallard.operations.algorand.port;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.algorand.client.EventSearch;
import dev.mallard.operations.algorand.message.AlgorandDeliveryLog;
import dev.mallard.operations.algorand.message.PendingEntries;
import dev.mallard.operations.algorand.node.MessageTransactions;
import dev.mallard.operations.algorand.price.DeliveryMeter;
import dev.mallard.operations.algorand.transfer.TransferSearch;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.RegistryPort;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.ChainLocation;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.price.DeliveryCosts;
import dev.mallard.operations.family.model.stream.DeliveryLog;
import dev.mallard.operations.family.model.stream.RawDelivery;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Reads the logs and past blocks of an Algorand network. */
record AlgorandHistory(AlgorandDeployment deployment) implements History {
  @Override
  public Optional<Hash32> accumulatorAt(RsmId destination, long count) throws IOException {
    MessageId entry = new MessageId(new StreamId(deployment.id(), destination), count);
    return new EventSearch(deployment.chain())
        .sent(entry, Optional.empty(), (_, sent) -> sent.acc())
        .found();
  }

  @Override
  public boolean isFinal(long block) {
    return true;
  }

  @Override
  public boolean readSent(RsmId destination, long last, BiPredicate<OutboxEntry, Long> reader)
      throws IOException {
    return new EventSearch(deployment.chain()).readSent(destination, reader);
  }

  @Override
  public Optional<RawDelivery> delivery(RsmId source, StreamPosition end) throws IOException {
    return new EventSearch(deployment.chain()).delivery(source, end.acc());
  }

  @Override
  public Lookup<ChainLocation> departure(MessageId id, Optional<Instant> near) throws IOException {
    if (id.index() > deployment.outbox().stream(id.stream().destination()).count()) {
      return new Lookup.NotYet<>();
    }
    return new EventSearch(deployment.chain()).sent(id, near, (location, _) -> location);
  }

  @Override
  public Lookup<Arrival> arrival(MessageId id, Optional<Instant> near) throws IOException {
    RsmId source = id.stream().source();
    // Read the accepted count before the pending entries. In the other order, an entry that is
    // accepted between the two reads would look already executed.
    if (id.index() > deployment.inbox().stream(source).accepted().count()
        || new PendingEntries(deployment.chain(), source).due(id.index()) != 0) {
      return new Lookup.NotYet<>();
    }
    return new EventSearch(deployment.chain()).settled(id, near);
  }

  @Override
  public DeliveryCosts deliveryCosts(RsmId source, int deliveriesMax, long blocks)
      throws IOException {
    RegistryPort registry = deployment.registry();
    return new DeliveryMeter(source, deployment.inbox().gasCosts().weiPerGasMin(), deliveriesMax)
        .measure(deployment.chain(), registry.validatorSet(registry.epoch()), blocks);
  }

  @Override
  public Lookup<List<SentTransfer>> transfers(String reference) throws IOException {
    return new TransferSearch(deployment.chain(), deployment.tokens()).find(reference);
  }

  @Override
  public PayoutStatus payout(MessageId id, ChainLocation executed) throws IOException {
    return new TransferSearch(deployment.chain(), deployment.tokens()).payout(id, executed);
  }

  @Override
  public Optional<Duration> overdue(MessageId id) throws IOException {
    // The age is measured between block timestamps, not against this machine's clock, because block
    // timestamps lag behind real time after the network has halted.
    return deployment.outbox().stream(id.stream().destination()).count() < id.index()
        ? Optional.empty()
        : new EventSearch(deployment.chain())
            .age(id, StreamWarning.OVERDUE_AGE, deployment.access() == Access.THIRD_PARTIES);
  }

  @Override
  public Optional<MessageDetails> sendingDetails(MessageId id, Hash32 sentIn) throws IOException {
    return new MessageTransactions(deployment.chain(), id).sending(sentIn);
  }

  @Override
  public MessageDetails deliveryDetails(
      MessageId id, MessageDetails sent, Optional<Hash32> deliveredIn) throws IOException {
    return new MessageTransactions(deployment.chain(), id).delivery(sent, deliveredIn);
  }

  @Override
  public Optional<DeliveryLog> deliveries(RsmId source) throws IOException {
    return Optional.of(new AlgorandDeliveryLog(deployment.chain(), source));
  }

  @Override
  public EntryLog entries(StreamId stream) {
    return (last, match) -> {
      if (!stream.source().equals(deployment.id())) {
        throw new IOException(deployment.label() + " does not store incoming entries");
      }
      return deployment.outbox().stream(stream.destination()).count() == 0
          ? Optional.empty()
          : new EventSearch(deployment.chain())
              .newestSent(stream, entry -> entry.index() <= last && match.test(entry));
    };
  }
}
