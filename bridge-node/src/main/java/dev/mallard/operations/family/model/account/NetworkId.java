package dev.mallard.operations.family.model.account;

import java.util.Optional;

/**
 * Identifies a network.
 *
 * @param chain the chain's id; empty if only a chain file can tell it
 * @param label names the chain in reports
 * @param key is equal for all connections to the same network
 */
public record NetworkId(Optional<Long> chain, String label, String key) {}
