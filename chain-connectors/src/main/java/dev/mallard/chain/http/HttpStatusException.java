package dev.mallard.chain.http;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** A server responded with another status than 200. */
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

  /** A response with this status, {@code Retry-After} header (empty for none) and body. */
  public HttpStatusException(int status, String retryAfter, String body) {
    super("HTTP status " + status);
    this.status = status;
    this.retryAfter = retryAfter;
    this.body = body;
  }

  /** The status code. */
  public int status() {
    return status;
  }

  /** The response's body; untrusted. */
  public String body() {
    return body;
  }

  /** The delay in {@code Retry-After}, given as seconds or as a date (RFC 9110, 10.2.3). */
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
