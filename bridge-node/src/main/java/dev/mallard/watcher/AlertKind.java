package dev.mallard.watcher;

import static dev.mallard.operations.family.model.Severity.ERROR;
import static dev.mallard.operations.family.model.Severity.WARNING;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.FindingCode;
import dev.mallard.operations.family.model.Severity;
import java.util.Locale;

/** The codes of alerts, most urgent first. docs/operate/WATCHER.md describes them. */
enum AlertKind implements FindingCode {
  FORGERY(ERROR),
  FORGED_PAYOUTS(ERROR),
  NOT_PAUSED(ERROR),
  DEADLINE(ERROR),
  UNCHECKED(ERROR),
  PAUSED(ERROR),
  NO_QUORUM(ERROR),
  MISMATCH(ERROR),
  BUNDLE_NUMBER(ERROR),
  REPLACEMENT(ERROR),
  EXPIRY(ERROR),
  GUARDIAN(ERROR),
  VERIFIER(ERROR),
  ALLOWANCE(ERROR),
  STORAGE(ERROR),
  WEBHOOK(ERROR),
  UNAUDITED(ERROR),
  UNCONFIRMED(WARNING),
  RESERVE(WARNING),
  UNWATCHED(WARNING),
  AUDIT_FAILED(WARNING),
  ENDPOINT(WARNING),
  NOTICE(WARNING),
  CHANGE(WARNING);

  private final Severity severity;

  AlertKind(Severity severity) {
    this.severity = severity;
  }

  /** Returns the severity of every alert of this kind. */
  Severity severity() {
    return severity;
  }

  /**
   * Returns the code with underscores, as in {@code not_paused}. It differs from other findings'
   * codes in this, because it was released in that form.
   */
  @JsonValue
  @Override
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  static AlertKind of(Finding finding) {
    return valueOf(finding.code().toUpperCase(Locale.ROOT));
  }
}
