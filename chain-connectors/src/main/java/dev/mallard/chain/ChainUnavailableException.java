package dev.mallard.chain;

import java.io.IOException;

/**
 * Signals that no RPC endpoint of the chain gave a usable response in time. It is never fatal: the
 * caller should back off and retry.
 */
public final class ChainUnavailableException extends IOException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception whose message names the chain, the endpoint (without credentials) and what
   * to check.
   */
  public ChainUnavailableException(String message) {
    super(message);
  }

  /**
   * Creates an exception with a cause, and a message that names the chain, the endpoint (without
   * credentials) and what to check.
   */
  public ChainUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
