package dev.mallard.chain;

import java.io.IOException;

/**
 * Signals that no RPC endpoint of the chain gave a usable response in time. It is never fatal: the
 * caller should back off and retry.
 */
public final class ChainUnavailableException extends IOException {
  private static final long serialVersionUID = 1L;

  private final FailureKind kind;

  /**
   * Creates an exception. The message should name the chain, any endpoint at fault (without
   * credentials) and what to check.
   */
  public ChainUnavailableException(String message) {
    this(FailureKind.OTHER, message);
  }

  /**
   * Creates an exception with a cause. The message should name the chain, any endpoint at fault
   * (without credentials) and what to check.
   */
  public ChainUnavailableException(String message, Throwable cause) {
    this(FailureKind.OTHER, message, cause);
  }

  /** Creates an exception that callers can recognize with {@link FailureKind#of}. */
  public ChainUnavailableException(FailureKind kind, String message) {
    super(message);
    this.kind = kind;
  }

  /** Creates an exception with a cause, which callers can recognize with {@link FailureKind#of}. */
  public ChainUnavailableException(FailureKind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  FailureKind kind() {
    return kind;
  }
}
