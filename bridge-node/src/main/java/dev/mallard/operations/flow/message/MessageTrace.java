package dev.mallard.operations.flow.message;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.ChainLocation;
import dev.mallard.operations.family.model.message.Lookup;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a sent message on its two chains.
 *
 * @param pending what the message waits for, while it is accepted without an outcome
 */
public record MessageTrace(
    Lookup<ChainLocation> departure, Optional<String> pending, Lookup<Arrival> arrival) {
  /**
   * Reads both chains. Returns empty only if the source's state shows that it has not sent the
   * message.
   */
  public static Optional<MessageTrace> read(MessageId id, Deployment source, Deployment destination)
      throws IOException {
    Lookup<ChainLocation> departure = source.history().departure(id, Optional.empty());
    if (departure instanceof Lookup.NotYet) {
      return Optional.empty();
    }
    Optional<String> pending = destination.inbox().pending(id);
    Lookup<Arrival> arrival =
        pending.isPresent()
            ? new Lookup.NotYet<>()
            : destination.history().arrival(id, departure.found().map(ChainLocation::at));
    Optional<Instant> arrivedAt = arrival.found().map(found -> found.mark().at());
    if (departure.found().isEmpty() && arrivedAt.isPresent()) {
      departure = source.history().departure(id, arrivedAt);
    }
    return Optional.of(new MessageTrace(departure, pending, arrival));
  }
}
