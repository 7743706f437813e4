package dev.mallard.testnet.demo;

import java.util.List;

/** What a demo or a benchmark on a local network has measured and checked. */
public interface Report {
  /** Whether every check held. */
  boolean isHeld();

  /** For people. */
  List<String> lines();

  /** For programs. */
  String toJson();
}
