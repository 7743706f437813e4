package dev.mallard.watcher;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.mallard.chain.Printable;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.stake.RsmId;

/**
 * A finding of the watcher that needs a person's attention.
 *
 * @param finding has the id of an {@link AlertKind}. Its detail may quote a chain or an RPC, and
 *     has no control characters
 * @param chain the id of the chain that the alert concerns; empty if it concerns both chains of a
 *     connection, or the watcher itself
 * @param subject distinguishes the alerts of one kind on one chain
 */
record Alert(Finding finding, String chain, String subject) {
  /**
   * The subject of the one summary alert that is raised when the TokenBridge's balance is unknown
   * for too many tokens to alert about each.
   */
  static final String FURTHER_TOKENS = "further-tokens";

  private static final int DETAIL_CHARS_MAX = 2_000;

  /** An alert in the watcher's stored files and in {@code /v1/watch}. */
  record Json(AlertKind kind, String chain, String subject, String detail, String remedy) {}

  Alert {
    subject = Printable.of(subject);
    // The cut can split a surrogate pair, whose half could not be stored as UTF-8.
    finding =
        finding.withDetail(
            Printable.cut(Printable.of(finding.detail()), DETAIL_CHARS_MAX)
                .replaceAll("\\p{Cs}", "?"));
  }

  Alert(AlertKind kind, String chain, String subject, String detail, String remedy) {
    this(kind.finding(kind.severity(), detail, remedy), chain, subject);
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Alert of(Json stored) {
    return new Alert(
        stored.kind(), stored.chain(), stored.subject(), stored.detail(), stored.remedy());
  }

  @JsonValue
  Json toJson() {
    return new Json(kind(), chain, subject, detail(), remedy());
  }

  static Alert at(AlertKind kind, RsmId chain, String detail, String remedy) {
    return new Alert(kind, chain.toString(), "", detail, remedy);
  }

  static Alert general(AlertKind kind, String detail, String remedy) {
    return new Alert(kind, "", "", detail, remedy);
  }

  AlertKind kind() {
    return AlertKind.of(finding);
  }

  String detail() {
    return finding.detail();
  }

  String remedy() {
    return finding.remedy();
  }

  /**
   * Returns whether the alert fails the watcher's readiness check, and is repeated while it lasts.
   */
  boolean isCritical() {
    return finding.fails();
  }

  /**
   * Returns a value that changes when an active alert must be announced again. Two changes need
   * that, because a person must hear of them at once: paused payouts can be resumed, or an audit
   * has found a further mismatch or unreadable token balance. For those alerts the value is a hash
   * of the remedy, and for all others it is empty.
   */
  String revision() {
    return finding.is(AlertKind.PAUSED)
            || finding.is(AlertKind.MISMATCH)
            || subject.endsWith(FURTHER_TOKENS)
        ? Integer.toHexString(remedy().hashCode())
        : "";
  }

  /** Returns the alert's identity, which stays the same when its detail or remedy changes. */
  String key() {
    return finding.code() + "/" + chain + "/" + subject;
  }
}
