package dev.mallard.testnet.localnet.process;

import java.io.IOException;

/**
 * Thrown when a part of the network fails to start. The message is meant for the user, and says
 * which part failed and why.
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
