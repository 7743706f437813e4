package dev.mallard.node.api.http;

import dev.mallard.node.api.json.Json;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.Map;

/** An HTTP response, which may be built once and sent to many clients. */
public record Response(int status, Map<String, String> headers, Buffer body, Body kind) {
  /**
   * The kind of body, which determines how it is sent and whether it counts against the server's
   * memory limit for connections.
   */
  public enum Body {
    /**
     * The body was built for one client, and counts against the server's memory limit for
     * connections until it is sent.
     */
    OWN,
    /** The body is shared by all clients or empty, and counts against no connection's memory. */
    SHARED,
    /** The body is empty, and server-sent events follow. */
    EVENTS
  }

  /**
   * The security headers of API responses. They stop browsers from caching a response, embedding it
   * in another site's page, or running it as a script.
   */
  private static final Map<String, String> DATA_HEADERS =
      Map.of(
          "X-Content-Type-Options", "nosniff",
          "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
          "Cross-Origin-Resource-Policy", "same-origin",
          "Referrer-Policy", "no-referrer",
          "Cache-Control", "no-store");

  /** The response that starts an event stream. It tells proxies not to buffer the events. */
  public static final Response EVENTS =
      new Response(200, Map.of("Content-Type", "text/event-stream"), Buffer.buffer(), Body.EVENTS)
          .with(Map.of("X-Accel-Buffering", "no"))
          .with(DATA_HEADERS);

  /** Returns a response with the given body and its {@code Content-Length}. */
  static Response of(int status, String mediaType, Buffer body, Body kind) {
    return new Response(status, Map.of("Content-Type", mediaType), body, kind)
        .with(Map.of("Content-Length", Integer.toString(body.length())));
  }

  /** Returns an API response whose body is built for one client. */
  static Response of(int status, String mediaType, String text) {
    return of(status, mediaType, Buffer.buffer(text), Body.OWN).with(DATA_HEADERS);
  }

  /** Returns the error response for a problem, with the headers that its status calls for. */
  public static Response of(Problem problem) {
    Map<String, String> headers = new LinkedHashMap<>();
    problem.retryAfterSeconds().ifPresent(wait -> headers.put("Retry-After", String.valueOf(wait)));
    switch (problem.status()) {
      case 401 -> headers.put("WWW-Authenticate", "Bearer realm=\"mallard\"");
      case 405 -> headers.put("Allow", "GET, HEAD");
      default -> {}
    }
    return of(problem.status(), Problem.MEDIA_TYPE, Json.write(problem)).with(headers);
  }

  /**
   * Returns an API response with status 200 that the server can keep and send to many clients. Its
   * body does not count against any connection's memory.
   */
  public static Response shared(String mediaType, String text) {
    return of(200, mediaType, Buffer.buffer(text), Body.SHARED).with(DATA_HEADERS);
  }

  /** Returns a response without a body. */
  public static Response empty(int status) {
    return new Response(status, Map.of(), Buffer.buffer(), Body.SHARED);
  }

  /** Returns a copy of this response with the given headers added or replaced. */
  Response with(Map<String, String> more) {
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.putAll(more);
    return new Response(status, all, body, kind);
  }
}
