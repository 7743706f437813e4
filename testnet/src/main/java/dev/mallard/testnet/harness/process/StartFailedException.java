package dev.mallard.testnet.harness.process;

import java.io.IOException;

/**
 * Thrown when a part of a local network cannot be started or controlled. The message is meant for
 * the user.
 */
public final class StartFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  public StartFailedException(String message) {
    super(message);
  }

  public StartFailedException(String message, Throwable cause) {
    super(message, cause);
  }
}
