package dev.mallard.operations.family.model.message;

import dev.mallard.chain.Outcome;

/**
 * The result of a message on its destination.
 *
 * @param reason a description of the failure, or an empty string if the message did not fail
 */
public record Arrival(ChainLocation mark, Outcome outcome, String reason) {}
