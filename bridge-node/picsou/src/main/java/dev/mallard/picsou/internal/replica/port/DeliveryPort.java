package dev.mallard.picsou.internal.replica.port;

import dev.mallard.chain.DeliverySubmitter;
import java.util.function.LongConsumer;

/** The way in which the incoming stream's bundles reach the local state machine. */
public sealed interface DeliveryPort {
  /**
   * The replicas take turns to submit bundles to their chain's Inbox ([DLV-2]).
   *
   * @param workers run the chain calls
   */
  record ToChain(DeliverySubmitter submitter, Workers workers) implements DeliveryPort {}

  /**
   * Each replica reads the bundles from its own journal.
   *
   * @param onHeld receives the number up to which all bundles are durable or executed. It runs on
   *     the stream's event loop, and must not block
   * @param unconfirmedBytesMax the size of unconfirmed bundles at which the replica's ack stops
   */
  record ToApplication(LongConsumer onHeld, long unconfirmedBytesMax) implements DeliveryPort {}
}
