package dev.mallard.chain.http;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when no complete response arrives. The message is printable, and holds no secret. */
public final class NoResponseException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Why no response arrived. */
  public enum Reason {
    /**
     * An operator must correct something: the host name does not resolve, the server's certificate
     * is rejected, or the proxy refuses. The request was not sent.
     */
    MISCONFIGURED,
    /** The connection could not be opened. The request was not sent. */
    NOT_CONNECTED,
    /** The TLS handshake failed for another reason than the certificate. */
    TLS,
    /** The deadline passed. The server may have processed the request. */
    TIMEOUT,
    /**
     * The connection closed, or the response was malformed. The server may have processed the
     * request.
     */
    DROPPED
  }

  private final Reason reason;

  NoResponseException(Reason reason, String message) {
    this(reason, message, null);
  }

  NoResponseException(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  /** Returns this failure with a remark in parentheses after its message. */
  NoResponseException withRemark(String remark) {
    return new NoResponseException(reason, getMessage() + " (" + remark + ")", getCause());
  }
}
