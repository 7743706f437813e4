package dev.mallard.replica;

import dev.mallard.certify.BridgeSigner;
import dev.mallard.certify.SignerRecovery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.net.PeerTransport;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.journal.Journal;

/**
 * What a replica needs of the world.
 *
 * @param loops where its state machines run
 * @param workers for checks of signatures and disk reads
 * @param signing where the bridge key signs, which may take long if it is elsewhere; may be {@code
 *     workers}
 * @param deliveryWorkers for calls to the chain that bring deliveries in
 * @param index for people; no guarantee depends on it
 * @param wakeReader run when there is room to read the Outbox again ([SEND-2])
 * @param memory shared with the node's other streams
 */
public record ReplicaPorts(
    StreamLoop.Factory loops,
    Workers workers,
    Workers signing,
    Workers deliveryWorkers,
    PeerTransport peers,
    Journal journal,
    MessageIndex index,
    DeliverySubmitter submitter,
    BridgeSigner key,
    SignerRecovery scheme,
    Runnable wakeReader,
    StreamMemory memory) {

  /** The same with another transport. */
  ReplicaPorts withPeers(PeerTransport other) {
    return new ReplicaPorts(
        loops,
        workers,
        signing,
        deliveryWorkers,
        other,
        journal,
        index,
        submitter,
        key,
        scheme,
        wakeReader,
        memory);
  }
}
