package dev.mallard.testnet.scenarios;

import java.util.List;

/** The measurements and check results of a demo or a benchmark on a local network. */
public interface Report {
  List<Check> checks();

  /** Returns whether every check passed. */
  default boolean isHeld() {
    return checks().stream().allMatch(Check::held);
  }

  /** Returns the report as human-readable lines. */
  List<String> lines();

  /** Returns the report as a JSON document. */
  String toJson();
}
