package dev.mallard.api.http;

import dev.mallard.api.json.Json;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import org.apache.tuweni.bytes.Bytes;

/**
 * What goes back.
 *
 * @param headers lines, each ended
 */
public record Answer(int status, String headers, Bytes body, Body kind) {
  /** What becomes of the body. */
  public enum Body {
    /** It was made for this client: it takes room until he has it. */
    OWN,
    /** It is kept for everybody. */
    SHARED,
    /** It is empty, and events follow. */
    EVENTS
  }

  /** What keeps browsers from doing anything with data but handing it to the page that asked. */
  private static final String DATA_HEADERS =
      """
      X-Content-Type-Options: nosniff
      Content-Security-Policy: default-src 'none'; frame-ancestors 'none'
      Cross-Origin-Resource-Policy: same-origin
      Referrer-Policy: no-referrer
      Cache-Control: no-store
      """
          .replace("\n", "\r\n");

  /** Begins a stream of events; proxies must not keep them back. */
  public static final Answer EVENTS =
      new Answer(
          200,
          "Content-Type: text/event-stream\r\nX-Accel-Buffering: no\r\n" + DATA_HEADERS,
          Bytes.EMPTY,
          Body.EVENTS);

  /** Data for this client. */
  static Answer of(int status, String mediaType, String headers, String text) {
    return of(status, mediaType, headers, text, Body.OWN);
  }

  /** Data that is made once and kept. */
  public static Answer kept(String mediaType, String text) {
    return of(200, mediaType, "", text, Body.SHARED);
  }

  private static Answer of(int status, String mediaType, String headers, String text, Body kind) {
    Bytes body = Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
    return new Answer(
        status,
        "Content-Type: "
            + mediaType
            + "\r\nContent-Length: "
            + body.size()
            + "\r\n"
            + headers
            + DATA_HEADERS,
        body,
        kind);
  }

  /** Without a body. */
  public static Answer empty(int status, String headers) {
    return new Answer(status, headers, Bytes.EMPTY, Body.SHARED);
  }

  /** An error. */
  public static Answer of(Problem problem) {
    StringBuilder headers = new StringBuilder();
    problem
        .retryAfterSeconds()
        .ifPresent(seconds -> headers.append("Retry-After: ").append(seconds).append("\r\n"));
    switch (problem.status()) {
      case 401 -> headers.append("WWW-Authenticate: Bearer realm=\"mallard\"\r\n");
      case 405 -> headers.append("Allow: GET, HEAD\r\n");
      default -> {}
    }
    return of(problem.status(), Problem.MEDIA_TYPE, headers.toString(), Json.write(problem));
  }

  /**
   * Everything before the body, as HTTP/1.1.
   *
   * @param more lines for this request, each ended
   */
  byte[] head(String more) {
    return ("HTTP/1.1 "
            + HttpResponseStatus.valueOf(status)
            + "\r\n"
            + headers
            + more
            + "Connection: close\r\n\r\n")
        .getBytes(StandardCharsets.ISO_8859_1);
  }
}
