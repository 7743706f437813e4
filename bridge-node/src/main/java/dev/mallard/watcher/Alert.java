package dev.mallard.watcher;

import dev.mallard.chain.Printable;
import dev.mallard.stake.RsmId;

/**
 * A condition that needs a person. Its texts may quote a chain or an RPC, and have no control
 * characters.
 *
 * @param chain the id of the chain on which it holds; empty if it concerns a whole connection, or
 *     the watcher
 * @param subject distinguishes the alerts of one kind on one chain
 */
record Alert(AlertKind kind, String chain, String subject, String detail, String remedy) {
  /** The subject of the alert that counts the tokens without a balance, if there are too many. */
  static final String FURTHER_TOKENS = "further-tokens";

  private static final int DETAIL_CHARS_MAX = 2_000;

  Alert {
    subject = Printable.of(subject);
    // The cut can split a surrogate pair, whose half could not be stored as UTF-8.
    detail = Printable.cut(Printable.of(detail), DETAIL_CHARS_MAX).replaceAll("\\p{Cs}", "?");
  }

  static Alert at(AlertKind kind, RsmId chain, String detail, String remedy) {
    return new Alert(kind, chain.toString(), "", detail, remedy);
  }

  static Alert general(AlertKind kind, String detail, String remedy) {
    return new Alert(kind, "", "", detail, remedy);
  }

  /**
   * Returns a value that changes when the alert must be announced again: the guardian must hear at
   * once that it can resume, or that there is a further mismatch or unknown balance. It is empty
   * for other alerts.
   */
  String revision() {
    return kind == AlertKind.PAUSED
            || kind == AlertKind.MISMATCH
            || subject.endsWith(FURTHER_TOKENS)
        ? Integer.toHexString(remedy.hashCode())
        : "";
  }

  /** Identifies the alert while its texts change. */
  String key() {
    return kind.label() + "/" + chain + "/" + subject;
  }
}
