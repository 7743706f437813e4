package dev.mallard.testnet.scenarios;

import java.util.List;
import java.util.Locale;

/**
 * The result of checking one property of a run.
 *
 * @param name the property that must hold
 * @param detail supporting figures if the property held, otherwise the violations
 */
public record Check(String name, boolean held, String detail) {
  private static final int VIOLATIONS_SHOWN = 5;

  /** Returns a check that holds if there is no violation, and otherwise names the first few. */
  public static Check of(String name, List<String> violations, String figures) {
    if (violations.isEmpty()) {
      return new Check(name, true, figures);
    }
    List<String> shown = violations.subList(0, Math.min(VIOLATIONS_SHOWN, violations.size()));
    String more =
        violations.size() > VIOLATIONS_SHOWN
            ? " and " + (violations.size() - VIOLATIONS_SHOWN) + " more"
            : "";
    return new Check(name, false, String.join("; ", shown) + more);
  }

  /** Formats this check as one line of a text report. */
  public String line() {
    return String.format(Locale.ROOT, "  %-8s  %s: %s", held ? "passed" : "FAILED", name, detail);
  }
}
