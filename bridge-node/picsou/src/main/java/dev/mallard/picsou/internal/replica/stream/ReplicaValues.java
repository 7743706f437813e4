package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.Optional;

/**
 * The identity and settings of a replica.
 *
 * @param topology the local and remote validator sets, and this replica's key
 * @param localInbox the local chain's Inbox, to which incoming certificates are bound
 * @param remoteInbox the remote chain's Inbox, to which outgoing certificates are bound
 * @param retentionBundles the number of executed bundles kept for lagging peers ([GC-1])
 * @param bundleLimits the outgoing stream's bundle limits, as its source chain records them
 *     ([OUT-3])
 * @param outboxes the Outboxes to which attestations are bound ([CERT-1]); empty if attestations
 *     use version 1 of the signing domain, which names no Outbox
 * @param allToAllMax the size of the largest source validator set that uses no collectors for
 *     attestations ([CERT-4]) or acks ([ACK-3])
 */
public record ReplicaValues(
    Topology topology,
    C3bParameters c3b,
    DeliveryLimits delivery,
    BridgeAddress localInbox,
    BridgeAddress remoteInbox,
    int retentionBundles,
    BundleLimits bundleLimits,
    Optional<NamedOutboxes> outboxes,
    int allToAllMax) {
  /** Returns the stream from the local chain to the remote chain. */
  public StreamId outgoing() {
    return new StreamId(topology.localTable().rsm(), topology.remoteTable().rsm());
  }

  /** Returns the stream from the remote chain to the local chain. */
  public StreamId incoming() {
    return outgoing().reverse();
  }
}
