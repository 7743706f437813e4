package dev.mallard.evm.message;

import dev.mallard.stake.RsmId;

/**
 * One direction of a connection, in entries.
 *
 * @param isGenuine whether the Inbox's accumulator is the Outbox's at the executed count
 */
public record StreamProgress(
    RsmId source, RsmId destination, long sent, long executed, boolean isGenuine) {}
