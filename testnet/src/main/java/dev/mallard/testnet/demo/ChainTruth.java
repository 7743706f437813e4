package dev.mallard.testnet.demo;

import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** What the chains say, asked directly and not through any node. */
public interface ChainTruth {
  /** All streams, the one from the first chain to the second first. */
  List<StreamId> streams();

  /** Entries that the source's Outbox has, in order. */
  List<Long> sent(StreamId stream) throws IOException;

  /** Entries that the destination's Inbox has accepted, in order. */
  List<StreamEvidence.Execution> executions(StreamId stream) throws IOException;

  /**
   * Every transaction to the destination's Inbox about this stream, in order; slow: reads all
   * blocks.
   */
  List<StreamEvidence.DeliveryTransaction> deliveries(StreamId stream) throws IOException;

  /** Finds why new deliveries failed. Call it often: chain nodes prune the state that tells. */
  void noteRevertReasons() throws IOException;

  /** Entries of the stream whose sender got back what it had sent. */
  Set<Long> refunded(StreamId stream) throws IOException;

  /** Every token over all chains. */
  List<SupplyEvidence> supplies() throws IOException;
}
