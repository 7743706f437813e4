package dev.mallard.testnet.demo.report;

import java.util.List;

/** The measurements and check results of a demo or a benchmark on a local network. */
public interface Report {
  /** Returns whether every check passed. */
  boolean isHeld();

  /** Returns the report as human-readable lines. */
  List<String> lines();

  /** Returns the report as a JSON document. */
  String toJson();
}
