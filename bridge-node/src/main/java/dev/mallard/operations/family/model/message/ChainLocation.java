package dev.mallard.operations.family.model.message;

import java.time.Instant;

/**
 * The time, block and transaction in which a chain recorded an event.
 *
 * @param transaction the transaction's id, in hex on every chain
 */
public record ChainLocation(Instant at, long block, String transaction) {}
