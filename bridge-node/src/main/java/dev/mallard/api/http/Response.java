package dev.mallard.api.http;

import dev.mallard.api.json.Json;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.Map;

/** A response, which may be made once and sent to many clients. */
public record Response(int status, Map<String, String> headers, Buffer body, Body kind) {
  /** What becomes of the body. */
  public enum Body {
    /** It was made for this client, and counts against the memory budget until it is sent. */
    OWN,
    /** It is cached for all clients. */
    SHARED,
    /** It is empty, and events follow. */
    EVENTS
  }

  /** What keeps browsers from doing anything with data but handing it to the page that asked. */
  private static final Map<String, String> DATA_HEADERS =
      Map.of(
          "X-Content-Type-Options", "nosniff",
          "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
          "Cross-Origin-Resource-Policy", "same-origin",
          "Referrer-Policy", "no-referrer",
          "Cache-Control", "no-store");

  /** Begins a stream of events; proxies must not keep them back. */
  public static final Response EVENTS =
      new Response(200, Map.of("Content-Type", "text/event-stream"), Buffer.buffer(), Body.EVENTS)
          .with(Map.of("X-Accel-Buffering", "no"))
          .with(DATA_HEADERS);

  /** With a body of a known length. */
  static Response of(int status, String mediaType, Buffer body, Body kind) {
    return new Response(status, Map.of("Content-Type", mediaType), body, kind)
        .with(Map.of("Content-Length", Integer.toString(body.length())));
  }

  /** Data for this client. */
  static Response of(int status, String mediaType, String text) {
    return of(status, mediaType, Buffer.buffer(text), Body.OWN).with(DATA_HEADERS);
  }

  /** An error. */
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

  /** Data that is made once and kept. */
  public static Response kept(String mediaType, String text) {
    return of(200, mediaType, Buffer.buffer(text), Body.SHARED).with(DATA_HEADERS);
  }

  /** Without a body. */
  public static Response empty(int status) {
    return new Response(status, Map.of(), Buffer.buffer(), Body.SHARED);
  }

  /** The same with more headers. */
  Response with(Map<String, String> more) {
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.putAll(more);
    return new Response(status, all, body, kind);
  }
}
