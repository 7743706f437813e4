package dev.mallard.family.connect;

import dev.mallard.guide.OldContracts;
import java.util.List;

/**
 * The result of one check or comparison.
 *
 * @param part the stream, contracts, files or endpoint that it concerns
 * @param remedy the action that resolves the finding; empty if the severity is {@code OK}
 */
public record Finding(Severity severity, String part, String detail, String remedy) {
  public static Finding ok(String part, String detail) {
    return new Finding(Severity.OK, part, detail, "");
  }

  /** Returns a warning for each known weakness of the contracts. */
  public static List<Finding> weaknesses(String part, OldContracts old, String remedy) {
    String prefix = "in version " + old.version() + ", ";
    return old.weaknesses().stream()
        .map(weakness -> new Finding(Severity.WARNING, part, prefix + weakness, remedy))
        .toList();
  }

  public static Finding error(String part, String detail, String remedy) {
    return new Finding(Severity.ERROR, part, detail, remedy);
  }
}
