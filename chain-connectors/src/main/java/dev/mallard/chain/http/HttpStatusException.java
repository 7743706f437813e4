package dev.mallard.chain.http;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Thrown when a server responds with a status other than 200. */
public final class HttpStatusException extends IOException {
  private final int status;
  private final String retryAfter;
  private final String body;

  HttpStatusException(HttpResponse<byte[]> response) {
    this(
        response.statusCode(),
        response.headers().firstValue("retry-after").orElse("").strip(),
        new String(response.body(), StandardCharsets.UTF_8));
  }

  /**
   * Creates the exception for a response with the given status, {@code Retry-After} header (empty
   * if absent) and body.
   */
  public HttpStatusException(int status, String retryAfter, String body) {
    super("HTTP status " + status);
    this.status = status;
    this.retryAfter = retryAfter;
    this.body = body;
  }

  public int status() {
    return status;
  }

  /** Returns the response body, which is untrusted text. */
  public String body() {
    return body;
  }

  /**
   * Returns the delay that {@code Retry-After} requests, as seconds or as a date (RFC 9110,
   * 10.2.3), or empty if the header is absent or malformed.
   */
  public Optional<Duration> retryAfter(Instant now) {
    if (retryAfter.matches("[0-9]{1,9}")) {
      return Optional.of(Duration.ofSeconds(Long.parseLong(retryAfter)));
    }
    try {
      Instant then = DateTimeFormatter.RFC_1123_DATE_TIME.parse(retryAfter, Instant::from);
      return Optional.of(then.isAfter(now) ? Duration.between(now, then) : Duration.ZERO);
    } catch (DateTimeParseException absentOrMalformed) {
      return Optional.empty();
    }
  }
}
