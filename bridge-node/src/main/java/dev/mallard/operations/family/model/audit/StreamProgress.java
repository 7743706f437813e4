package dev.mallard.operations.family.model.audit;

import dev.mallard.stake.RsmId;

/**
 * The progress of one stream, in entries.
 *
 * @param executed how many the Inbox has accepted, including the {@code pending} ones
 * @param isGenuine whether the Inbox's entries are known to be a prefix of the Outbox's
 * @param isCompared false if that is unknown, because the source's node lacks entries
 */
public record StreamProgress(
    RsmId source,
    RsmId destination,
    long sent,
    long executed,
    long pending,
    boolean isGenuine,
    boolean isCompared) {}
