package dev.mallard.operations.family.model.claim;

import dev.mallard.stake.RsmId;

/**
 * The logs of both streams between a remote chain and the chain on which a refund is claimed.
 *
 * @param cancelsMessages whether the other chain may report a message's failure by a cancellation
 *     entry instead of a receipt
 */
public record ClaimStreams(
    RsmId remote, boolean cancelsMessages, EntryLog outgoing, EntryLog incoming) {}
