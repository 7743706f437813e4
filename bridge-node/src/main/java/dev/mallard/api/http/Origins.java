package dev.mallard.api.http;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which web pages may use this node. A browser lets every page send requests to every address, to
 * this very machine too, and hides only the answers: so what a page of a foreign origin asks is
 * refused before it costs anything, unless the operator has allowed that origin.
 */
final class Origins {
  static final String ANY = "*";

  /** What a browser says of requests that no other page has a part in. */
  private static final Set<String> OWN_SITES = Set.of("same-origin", "none");

  private static final Map<String, String> PREFLIGHT_HEADERS =
      Map.of(
          "Access-Control-Allow-Methods", "GET, HEAD",
          "Access-Control-Allow-Headers", "Authorization, Last-Event-ID",
          "Access-Control-Max-Age", "7200");

  private final Set<String> allowed;

  /** {@code allowed}: origins as browsers write them, or {@link #ANY}. */
  Origins(List<String> allowed) {
    this.allowed = Set.copyOf(allowed);
  }

  /** Whether a page asks that may not. */
  boolean isForbidden(Request request) {
    return !allowed.contains(ANY)
        && isForeign(request.headers())
        && !allowed.contains(request.header("Origin").orElse(""));
  }

  /** Opening this node's own page by a link on another one is nobody's intrusion. */
  private static boolean isForeign(MultiMap headers) {
    String site = headers.get("Sec-Fetch-Site");
    if (site != null) {
      return !OWN_SITES.contains(site) && !"document".equals(headers.get("Sec-Fetch-Dest"));
    }
    String origin = headers.get("Origin");
    return origin != null && !origin.endsWith("://" + headers.get("Host"));
  }

  /** What tells a browser that the page may read the response. */
  Map<String, String> headersFor(Request request) {
    String origin = request.headers().get("Origin");
    String readers = allowed.contains(ANY) ? ANY : origin;
    if (origin == null || !allowed.contains(readers)) {
      return Map.of();
    }
    return Map.of(
        "Access-Control-Allow-Origin", readers,
        "Access-Control-Expose-Headers", "Retry-After",
        "Vary", "Origin");
  }

  /** Whether a browser only asks whether it may send a request. It shows no token for that. */
  static boolean isPreflight(Request request) {
    return request.method().equals(HttpMethod.OPTIONS)
        && request.headers().contains("Origin")
        && request.headers().contains("Access-Control-Request-Method");
  }

  /** That it may; whatever the path, so that it tells nothing. */
  static Response preflight(Request request) {
    boolean isPrivate = request.headers().contains("Access-Control-Request-Private-Network");
    return Response.empty(204)
        .with(PREFLIGHT_HEADERS)
        .with(isPrivate ? Map.of("Access-Control-Allow-Private-Network", "true") : Map.of());
  }
}
