package dev.mallard.testnet.harness.process;

import java.io.IOException;

/** A step of a network's start or of a scenario, which may throw an {@code IOException}. */
@FunctionalInterface
public interface Action {
  /** Runs the step. The message of any exception is meant for the user. */
  void run() throws IOException;
}
