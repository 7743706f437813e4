package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;

/**
 * The Outboxes of a connection whose attestations name their source ([CERT-1]).
 *
 * @param local named by attestations of the outgoing stream
 * @param remote named by attestations of the incoming stream
 */
public record NamedOutboxes(BridgeAddress local, BridgeAddress remote) {}
