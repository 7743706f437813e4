package dev.mallard.chain.http;

import dev.mallard.chain.Printable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Set;

/** Thrown when a server responds with a status other than 200. */
public final class HttpStatusException extends IOException {
  /** The status of a rate limit, which some providers also use as a JSON-RPC error code. */
  public static final int TOO_MANY_REQUESTS = 429;

  private static final int REASON_CHARS_MAX = 300;
  private static final int BAD_REQUEST = 400;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

  private final int status;
  private final String retryAfter;
  private final String rawBody;
  private final String body;
  private final String location;

  /**
   * Creates the exception for a response with the given status, {@code Retry-After} header (empty
   * if absent) and body.
   */
  public HttpStatusException(int status, String retryAfter, String body) {
    this(status, retryAfter, body, body, "");
  }

  HttpStatusException(int status, String retryAfter, String rawBody, String body, String location) {
    super("HTTP status " + status);
    this.status = status;
    this.retryAfter = retryAfter;
    this.rawBody = rawBody;
    this.body = body;
    this.location = location;
  }

  public int status() {
    return status;
  }

  /** Returns the untrusted {@code Location} header, if the response is a redirect. */
  public Optional<String> redirectLocation() {
    return REDIRECTS.contains(status) && !location.isEmpty()
        ? Optional.of(location)
        : Optional.empty();
  }

  /** Returns the response body, which is untrusted text. An endpoint has masked its secrets. */
  public String body() {
    return body;
  }

  /**
   * Returns the body as it arrived, for parsing, which masking could break. Pass any text from it
   * through {@link HttpEndpoint#redact} before showing it.
   */
  public String rawBody() {
    return rawBody;
  }

  /** Returns the status and the start of the body, safe for logs and terminals. */
  public String describe() {
    String reason = Printable.of(Printable.cut(body.strip(), REASON_CHARS_MAX));
    return getMessage() + (reason.isEmpty() ? "" : ": " + reason);
  }

  /**
   * Returns the pause that the server requests, if the response signals a rate limit: by status
   * 429, or by any error status with {@code Retry-After}. The pause is zero if it names none.
   */
  public Optional<Duration> rateLimit(Instant now) {
    return retryAfter(now)
        .filter(_ -> status >= BAD_REQUEST)
        .or(() -> Optional.of(Duration.ZERO).filter(_ -> status == TOO_MANY_REQUESTS));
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
