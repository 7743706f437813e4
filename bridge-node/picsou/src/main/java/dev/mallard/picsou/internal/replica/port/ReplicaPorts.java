package dev.mallard.picsou.internal.replica.port;

import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignerRecovery;

/**
 * The external services that a replica depends on.
 *
 * @param loops creates the event loops on which the state machines run
 * @param workers verify signatures and read from disk
 * @param signing runs signing with the bridge key, which may be slow with a remote signer; may be
 *     the same as {@code workers}
 * @param wakeReader called when there is capacity to read the Outbox again ([SEND-2])
 * @param memory the memory budget shared with the node's other streams
 */
public record ReplicaPorts(
    StreamLoop.Factory loops,
    Workers workers,
    Workers signing,
    PeerTransport peers,
    Journal journal,
    StreamObserver observer,
    DeliveryPort delivery,
    BridgeSigner key,
    SignerRecovery scheme,
    Runnable wakeReader,
    StreamMemory memory) {

  /** Returns a copy with a different transport. */
  public ReplicaPorts withPeers(PeerTransport other) {
    return new ReplicaPorts(
        loops,
        workers,
        signing,
        other,
        journal,
        observer,
        delivery,
        key,
        scheme,
        wakeReader,
        memory);
  }
}
