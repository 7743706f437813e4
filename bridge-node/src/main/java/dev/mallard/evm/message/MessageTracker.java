package dev.mallard.evm.message;

import dev.mallard.chain.MessageId;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.family.message.Arrival;
import dev.mallard.family.message.ChainLocation;
import java.io.IOException;
import java.util.Optional;

/**
 * Tracks the messages from one chain to another by reading both chains directly, without a bridge
 * node.
 */
public record MessageTracker(DeployedChain source, DeployedChain destination)
    implements AutoCloseable {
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

  /**
   * Returns when and in which transaction the source sent a message, or empty if no message has
   * that index yet.
   */
  public Optional<ChainLocation> departure(MessageId id) throws IOException {
    return new EvmMessageReader(source).departure(id, Optional.empty()).found();
  }

  /**
   * Returns the result of a message on the destination, or empty while the message is in flight.
   */
  public Optional<Arrival> arrival(MessageId id) throws IOException {
    return new EvmMessageReader(destination).arrival(id, Optional.empty()).found();
  }

  @Override
  public void close() {
    source.close();
    destination.close();
  }
}
