package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;

/**
 * The two Outbox addresses of a connection whose EIP-712 signing domains include the source's
 * Outbox ([CERT-1]).
 *
 * @param local the Outbox that attestations of the outgoing stream name
 * @param remote the Outbox that attestations of the incoming stream name
 */
public record NamedOutboxes(BridgeAddress local, BridgeAddress remote) {}
