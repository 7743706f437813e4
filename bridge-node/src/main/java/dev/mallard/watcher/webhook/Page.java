package dev.mallard.watcher.webhook;

import java.time.Instant;

/**
 * The start or the end of an alert, for a paging service that tracks its state.
 *
 * @param watcher identifies the sender, so that one watcher cannot resolve another's alert
 * @param revision changes when the alert must reach a person again; it is part of the identity
 */
public record Page(
    String watcher,
    String kind,
    String chain,
    String subject,
    String revision,
    String severity,
    String detail,
    String remedy,
    boolean isFiring,
    Instant time) {}
