package dev.mallard.testnet.localnet;

import java.io.IOException;

/** A step of a start or a scenario, which may fail. */
@FunctionalInterface
public interface Action {
  /** The message of an exception is for the user. */
  void run() throws IOException;
}
