package dev.mallard.operations.family.model.claim;

import dev.mallard.stake.RsmId;

/**
 * The streams between the chain of a claim and another.
 *
 * @param cancelsMessages whether the other chain may report a message's failure by a cancellation
 */
public record ClaimStreams(
    RsmId remote, boolean cancelsMessages, EntryLog outgoing, EntryLog incoming) {}
