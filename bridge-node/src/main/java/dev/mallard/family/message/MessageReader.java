package dev.mallard.family.message;

import dev.mallard.chain.MessageId;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Reads the messages of one chain from its contracts, without a bridge node. */
public interface MessageReader extends AutoCloseable {
  /** The number of entries that an Inbox has accepted, and how many of them have no outcome yet. */
  record Received(long accepted, long pending) {}

  /** Returns the number of entries that the Outbox has sent to a chain. */
  long sentTo(RsmId destination) throws IOException;

  /** Returns the Inbox's counts of the entries from a chain. */
  Received receivedFrom(RsmId source) throws IOException;

  /**
   * Finds where this chain sent a message.
   *
   * @param near where a chain without a log index begins its search; by default its newest block
   */
  Lookup<ChainLocation> departure(MessageId id, Optional<Instant> near) throws IOException;

  /** Finds the outcome of an incoming message. It uses {@code near} as {@link #departure} does. */
  Lookup<Arrival> arrival(MessageId id, Optional<Instant> near) throws IOException;

  /**
   * Describes what an accepted entry without an outcome waits for. It is empty for any other entry.
   */
  default Optional<String> pending(MessageId id) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the state of the claim that reports an outgoing message's failure to its sender, if
   * any.
   *
   * @param answeredBytesMax the destination's {@link Messages#answeredBytesMax}
   */
  default Optional<ClaimState> claim(MessageId id, int answeredBytesMax) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns why an executed message failed in the {@link Messages#gateway}, while that stores it.
   */
  default Optional<String> gatewayFailure(MessageId id, long fromBlock) throws IOException {
    return Optional.empty();
  }

  @Override
  void close();
}
