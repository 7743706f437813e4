package dev.mallard.chain.kit;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Delivery;
import dev.mallard.stake.StreamId;
import java.io.IOException;

/**
 * A chain for one test, with an empty Outbox and an empty Inbox, or their equivalents. Tests may
 * share the underlying chain, provided that each gets two new streams.
 */
public interface ChainUnderTest extends AutoCloseable {
  /** Returns the stream that leaves this chain. The incoming stream is its reverse. */
  StreamId outgoing();

  /** Returns the accumulator function that hashes the outgoing stream's entries. */
  Accumulator accumulator();

  /** Returns a new connector whose account can pay for deliveries. The kit closes it. */
  ChainConnector connect() throws Exception;

  /**
   * Sends the given number of entries on the outgoing stream, and returns once they are in a block.
   */
  void send(int entries) throws Exception;

  /** Returns once all entries sent so far are in finalized blocks. */
  void makeFinal() throws Exception;

  /**
   * Returns a delivery of the incoming entries {@code first..last}, which the Inbox must accept
   * once it has all entries before {@code first}.
   */
  Delivery delivery(long first, long last);

  /**
   * Returns whether the Inbox accepts entries by their hashes, and executes them later ([AVM-3]).
   * It then reports each outcome on its own.
   */
  default boolean executesLater() {
    return false;
  }

  /** Makes the chain unreachable for all connectors. */
  void disconnect() throws Exception;

  /** Makes the chain reachable again after {@link #disconnect}. */
  void reconnect() throws Exception;

  @Override
  void close() throws IOException;
}
