package dev.mallard.watcher;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The kinds of alerts, most urgent first. docs/operate/WATCHER.md describes them. */
enum AlertKind {
  FORGERY(true),
  FORGED_PAYOUTS(true),
  NOT_PAUSED(true),
  DEADLINE(true),
  UNCHECKED(true),
  PAUSED(true),
  NO_QUORUM(true),
  MISMATCH(true),
  BUNDLE_NUMBER(true),
  REPLACEMENT(true),
  EXPIRY(true),
  GUARDIAN(true),
  VERIFIER(true),
  ALLOWANCE(true),
  STORAGE(true),
  WEBHOOK(true),
  UNAUDITED(true),
  UNCONFIRMED(false),
  RESERVE(false),
  UNWATCHED(false),
  AUDIT_FAILED(false),
  ENDPOINT(false),
  NOTICE(false),
  CHANGE(false);

  private final boolean isCritical;

  AlertKind(boolean isCritical) {
    this.isCritical = isCritical;
  }

  /** Returns whether the alert makes the watcher unready, and is repeated while it lasts. */
  boolean isCritical() {
    return isCritical;
  }

  String severity() {
    return isCritical ? "critical" : "warning";
  }

  @JsonValue
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
