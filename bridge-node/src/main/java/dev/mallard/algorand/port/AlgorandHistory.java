package dev.mallard.algorand.port;

import dev.mallard.algorand.message.AlgorandMessageReader;
import dev.mallard.algorand.message.EventSearch;
import dev.mallard.algorand.price.DeliveryMeter;
import dev.mallard.chain.MessageId;
import dev.mallard.family.History;
import dev.mallard.family.RegistryPort;
import dev.mallard.family.message.Arrival;
import dev.mallard.family.message.ChainLocation;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.model.DeliveryCosts;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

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
  public Lookup<ChainLocation> departure(MessageId id, Optional<Instant> near) throws IOException {
    return new AlgorandMessageReader(deployment.chain()).departure(id, near);
  }

  @Override
  public Lookup<Arrival> arrival(MessageId id, Optional<Instant> near) throws IOException {
    return new AlgorandMessageReader(deployment.chain()).arrival(id, near);
  }

  @Override
  public DeliveryCosts deliveryCosts(RsmId source, int deliveriesMax, long blocks)
      throws IOException {
    RegistryPort registry = deployment.registry();
    return new DeliveryMeter(source, deployment.inbox().gasCosts().weiPerGasMin(), deliveriesMax)
        .measure(deployment.chain(), registry.validatorSet(registry.epoch()), blocks);
  }
}
