package dev.mallard.testnet.demo.evidence;

import java.util.Locale;

/**
 * The result of checking one property of a run.
 *
 * @param name the property that must hold
 * @param detail supporting figures if the property held, otherwise the violations
 */
public record Check(String name, boolean held, String detail) {
  /** Formats this check as one line of a text report. */
  public String line() {
    return String.format(Locale.ROOT, "  %-8s  %s: %s", held ? "passed" : "FAILED", name, detail);
  }
}
