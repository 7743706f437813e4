package dev.mallard.replica;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.deliver.DeliveryLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.Optional;

/**
 * What a replica is and how it is set, as values.
 *
 * @param topology who stands on which side
 * @param localInbox the Inbox of the local chain, which incoming certificates are bound to
 * @param remoteInbox that of the other chain
 * @param retentionBundles executed bundles kept for peers that lag ([GC-1])
 * @param bundleLimits of the outgoing stream, as its source chain records them ([OUT-3])
 * @param outboxes what attestations name ([CERT-1]); empty for the version 1 domain
 * @param allToAllMax the largest validator set that attests without collectors ([CERT-4])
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
  /** From the local chain to the other one. */
  public StreamId outgoing() {
    return new StreamId(topology.localTable().rsm(), topology.remoteTable().rsm());
  }

  /** From the other chain to the local one. */
  public StreamId incoming() {
    return outgoing().reverse();
  }
}
