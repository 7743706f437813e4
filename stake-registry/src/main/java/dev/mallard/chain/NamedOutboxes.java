package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;

/**
 * The Outbox addresses of two connected chains, for contract versions in which an attestation's
 * EIP-712 signing domain includes the address of the source's Outbox ([CERT-1]).
 *
 * @param local the local chain's Outbox, which is in the signing domain of the outgoing stream
 * @param remote the remote chain's Outbox, which is in the signing domain of the incoming stream
 */
public record NamedOutboxes(BridgeAddress local, BridgeAddress remote) {}
