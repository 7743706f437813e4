package dev.mallard.chain.algorand.internal.algod;

import java.io.IOException;

/** A failed request to algod. The message is printable, and never holds the API token. */
public abstract sealed class AlgodException extends IOException {
  private AlgodException(String message) {
    super(message);
  }

  /** Algod did not respond in time, or cannot serve requests now. A sent group may still run. */
  public static final class Unreachable extends AlgodException {
    Unreachable(String message) {
      super(message);
    }
  }

  /** Algod demands an API token, or another one. */
  public static final class Unauthorized extends AlgodException {
    Unauthorized(String message) {
      super(message);
    }
  }

  /** The object does not exist, does not exist yet, or has been pruned. */
  public static final class NotFound extends AlgodException {
    NotFound(String message) {
      super(message);
    }
  }

  /** A request or a group was refused. The message gives algod's reason. */
  public static final class Rejected extends AlgodException {
    public Rejected(String message) {
      super(message);
    }
  }

  /** The response is too long, cannot be decoded, or fails a check. */
  public static final class Malformed extends AlgodException {
    public Malformed(String message) {
      super(message);
    }
  }
}
