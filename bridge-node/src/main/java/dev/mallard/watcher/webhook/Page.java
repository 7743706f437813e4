package dev.mallard.watcher.webhook;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import java.time.Instant;

/**
 * The start or the end of an alert, for a paging service that tracks its state.
 *
 * @param watcher identifies the sender, so that one watcher cannot resolve another's alert
 * @param revision changes when the alert must reach a person again; it is part of the identity
 */
public record Page(
    String watcher,
    Finding finding,
    String chain,
    String subject,
    String revision,
    boolean isFiring,
    Instant time) {
  /** Returns the word for an alert's severity in webhooks and metrics. */
  public static String level(Severity severity) {
    return severity == Severity.WARNING ? "warning" : "critical";
  }
}
