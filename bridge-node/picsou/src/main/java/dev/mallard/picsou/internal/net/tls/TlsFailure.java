package dev.mallard.picsou.internal.net.tls;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.Objects;
import javax.net.ssl.SSLException;

/** Turns TCP and TLS exceptions into short explanations for operators. */
public final class TlsFailure {
  private static final int DEPTH_MAX = 10;
  private static final int LENGTH_MAX = 300;

  private TlsFailure() {}

  public static String reason(Throwable error) {
    Throwable cause = error;
    for (int depth = 0; cause != null && depth < DEPTH_MAX; depth++) {
      if (cause instanceof CertificateException) {
        return text(cause);
      }
      cause = cause.getCause();
    }
    if (error instanceof SSLException) {
      return "TLS failed; the remote side may not be a bridge node: " + text(error);
    }
    return text(error);
  }

  private static String text(Throwable error) {
    String text =
        switch (error) {
          case ClosedChannelException closed -> "the connection was closed";
          case ConnectTimeoutException silent -> "connection timed out";
          case ConnectException refused ->
              "connection refused: nothing is listening at that address";
          default ->
              Objects.requireNonNullElse(error.getMessage(), error.getClass().getSimpleName());
        };
    return text.length() <= LENGTH_MAX ? text : text.substring(0, LENGTH_MAX) + "…";
  }
}
