package dev.mallard.testnet.harness.process;

/** Receives progress messages from a long-running action, one line at a time. */
@FunctionalInterface
public interface Progress {
  /** Reports that a step has begun or finished. */
  void onStep(String line);
}
