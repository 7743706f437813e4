package dev.mallard.testnet.scenarios;

import java.util.List;

/** The measurements and check results of a demo, an attack or a benchmark on a local network. */
public interface Report {
  List<Check> checks();

  /** Returns whether every check passed. */
  default boolean isHeld() {
    return checks().stream().allMatch(Check::held);
  }

  /** Returns the sentence that ends the output. */
  default String verdict() {
    return isHeld() ? "All checks passed." : "Some checks FAILED.";
  }

  /** Returns the report as human-readable lines. */
  List<String> lines();

  /** Returns the report as a JSON document. */
  String toJson();
}
