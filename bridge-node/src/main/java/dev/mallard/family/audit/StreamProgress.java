package dev.mallard.family.audit;

import dev.mallard.stake.RsmId;

/**
 * The progress of one stream, in entries sent by the Outbox and executed by the Inbox.
 *
 * @param isGenuine whether the Inbox's accumulator equals the Outbox's accumulator at the executed
 *     count
 */
public record StreamProgress(
    RsmId source, RsmId destination, long sent, long executed, boolean isGenuine) {}
