package dev.mallard.operations.evm.report;

import java.util.List;
import java.util.stream.Stream;

/** Formats the findings of {@code route status} and {@code gas-pool status}. */
final class StatusText {
  private StatusText() {}

  static String verdict(List<String> problems, List<String> unverified) {
    if (!problems.isEmpty()) {
      return "broken";
    }
    return unverified.isEmpty() ? "ok" : "unverified";
  }

  /** Returns the indented lines, with the most severe last. */
  static List<String> lines(List<String> problems, List<String> unverified, List<String> warnings) {
    return Stream.of(
            label("Warning", warnings), label("Unverified", unverified), label("Problem", problems))
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> label(String label, List<String> sentences) {
    return sentences.stream().map(sentence -> "  " + label + ": " + sentence + ".").toList();
  }
}
