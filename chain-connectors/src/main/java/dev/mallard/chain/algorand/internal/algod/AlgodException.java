package dev.mallard.chain.algorand.internal.algod;

import java.io.IOException;

/** A failed request to algod. The message is printable, and never holds the API token. */
public abstract sealed class AlgodException extends IOException {
  private final String reason;

  private AlgodException(String message) {
    this(message, "");
  }

  private AlgodException(String message, String reason) {
    super(message);
    this.reason = reason;
  }

  /** Returns the server's own text, if any, for classifying. It may hold secrets: never show it. */
  final String reason() {
    return reason;
  }

  /** Algod did not respond in time, or cannot serve requests now. A sent group may still run. */
  public static final class Unreachable extends AlgodException {
    private final boolean mayBeOverQuota;

    Unreachable(String message) {
      this(message, "", /* mayBeOverQuota= */ false);
    }

    Unreachable(String message, String reason, boolean mayBeOverQuota) {
      super(message, reason);
      this.mayBeOverQuota = mayBeOverQuota;
    }

    /** Returns whether a gateway refused the request, as it does for a quota or a rate limit. */
    public boolean mayBeOverQuota() {
      return mayBeOverQuota;
    }
  }

  /** Algod refuses the request because the API token is missing or wrong. */
  public static final class Unauthorized extends AlgodException {
    Unauthorized(String message) {
      super(message);
    }
  }

  /** The object does not exist, does not exist yet, or has been pruned. */
  public static final class NotFound extends AlgodException {
    NotFound(String message, String reason) {
      super(message, reason);
    }
  }

  /** A request or a group was refused. The message gives algod's reason. */
  public static final class Rejected extends AlgodException {
    public Rejected(String message) {
      super(message);
    }

    Rejected(String message, String reason) {
      super(message, reason);
    }
  }

  /** The response is too long, cannot be decoded, or fails a check. */
  public static final class Malformed extends AlgodException {
    public Malformed(String message) {
      super(message);
    }
  }
}
