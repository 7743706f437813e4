package dev.mallard.testnet.demo;

import java.util.Locale;

/**
 * One statement about the run that must hold.
 *
 * @param name what is claimed
 * @param detail figures if it holds, the violations if it doesn't
 */
public record Check(String name, boolean held, String detail) {
  /** In a report. */
  public String line() {
    return String.format(Locale.ROOT, "  %-8s  %s: %s", held ? "held" : "NOT HELD", name, detail);
  }
}
