package dev.mallard.watcher.webhook;

import dev.mallard.chain.Printable;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.config.ApiToken;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * The service behind a webhook's URL. Neither its {@link #name} nor its error messages contain a
 * secret.
 */
public final class Receiver {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int RESPONSE_BYTES_MAX = 1 << 20;
  private static final String ALERTMANAGER_PATH = "/api/v2/alerts";
  private static final int OK = 200;
  private static final int ACCEPTED = 202;
  private static final int REQUEST_TIMEOUT = 408;
  private static final int INTERNAL_ERROR = 500;

  private final HttpEndpoint endpoint;
  private final String path;
  private final Format format;
  private final Optional<ApiToken> routingKey;

  /** The request formats, which docs/operate/ALERTS.md describes. */
  public enum Format {
    MALLARD,
    ALERTMANAGER,
    PAGERDUTY
  }

  /** Creates a receiver without connecting to it. Only PagerDuty's format needs a routing key. */
  public Receiver(URI url, Format format, Optional<ApiToken> routingKey) {
    HttpEndpoint plain = new HttpEndpoint(url, TIMEOUT, RESPONSE_BYTES_MAX).throttled(TIMEOUT);
    // A response may echo the routing key. Passing the key as a header keeps it out of errors,
    // because the endpoint masks its headers' values wherever it quotes a response.
    this.endpoint =
        routingKey.map(key -> plain.withHeader("x-routing-key", key.text())).orElse(plain);
    boolean isBaseUrl =
        format == Format.ALERTMANAGER && !url.getRawPath().contains(ALERTMANAGER_PATH);
    this.path = isBaseUrl ? ALERTMANAGER_PATH : "";
    this.format = format;
    this.routingKey = routingKey;
  }

  /** Returns the URL without its credentials, path and query. */
  public String name() {
    return endpoint.name();
  }

  public Format format() {
    return format;
  }

  public Optional<ApiToken> routingKey() {
    return routingKey;
  }

  /**
   * Posts a request, and fails unless its status is 2xx; PagerDuty accepts an event only with 202.
   */
  public void post(byte[] body) throws IOException {
    int status = OK;
    try {
      endpoint.post(path, body);
    } catch (HttpStatusException other) {
      status = other.status();
      if (status / 100 != 2) {
        throw other;
      }
    }
    if (format == Format.PAGERDUTY && status != ACCEPTED) {
      throw new IOException(
          "HTTP status " + status + ", but PagerDuty's Events API responds with " + ACCEPTED);
    }
  }

  /**
   * Returns whether the receiver has rejected the request with a 4xx status other than a timeout or
   * a rate limit, so that waiting is unlikely to help.
   */
  public static boolean isClientError(IOException failure) {
    return failure instanceof HttpStatusException response
        && response.status() / 100 == 4
        && response.status() != REQUEST_TIMEOUT
        && response.status() != HttpStatusException.TOO_MANY_REQUESTS;
  }

  /**
   * Returns whether the request itself may have caused a failure, unlike an outage or a rate limit.
   */
  public static boolean isRefusal(IOException failure) {
    return isClientError(failure)
        || (failure instanceof HttpStatusException response && response.status() == INTERNAL_ERROR);
  }

  /** Describes a failure for a log or a terminal, with the start of the response. */
  public static String describe(IOException failure) {
    return failure instanceof HttpStatusException response
        ? response.describe()
        : Printable.of(String.valueOf(failure.getMessage()));
  }
}
