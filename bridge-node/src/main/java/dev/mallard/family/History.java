package dev.mallard.family;

import dev.mallard.chain.MessageId;
import dev.mallard.family.message.Arrival;
import dev.mallard.family.message.ChainLocation;
import dev.mallard.family.message.ClaimState;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.model.DeliveryCosts;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Reads the logs and past blocks of a {@link Deployment}. */
public interface History {
  /** Returns the Outbox's accumulator after an earlier entry, if the chain's node still has it. */
  Optional<Hash32> accumulatorAt(RsmId destination, long count) throws IOException;

  /**
   * Finds where this chain sent a message.
   *
   * @param near where a chain without a log index begins its search; by default its newest block
   */
  Lookup<ChainLocation> departure(MessageId id, Optional<Instant> near) throws IOException;

  /** Finds the outcome of an incoming message. It uses {@code near} as {@link #departure} does. */
  Lookup<Arrival> arrival(MessageId id, Optional<Instant> near) throws IOException;

  /**
   * Returns the state of the claim that reports an outgoing message's failure to its sender, if
   * any.
   *
   * @param answeredBytesMax the destination's longest payload in an answer
   */
  default Optional<ClaimState> claim(MessageId id, int answeredBytesMax) throws IOException {
    return Optional.empty();
  }

  /** Returns why an executed message failed in the ERC-7786 gateway, while that stores it. */
  default Optional<String> gatewayFailure(MessageId id, long fromBlock) throws IOException {
    return Optional.empty();
  }

  /** Measures the validators' newest deliveries from a chain, within the newest {@code blocks}. */
  DeliveryCosts deliveryCosts(RsmId source, int deliveriesMax, long blocks) throws IOException;
}
