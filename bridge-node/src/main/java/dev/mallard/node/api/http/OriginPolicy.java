package dev.mallard.node.api.http;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The cross-origin policy, which decides which web pages may use this node.
 *
 * <p>A browser lets any page send requests to any address, including loopback, and hides only the
 * responses. So the server refuses a cross-origin request before doing any work for it, unless the
 * operator has allowed its origin.
 */
final class OriginPolicy {
  static final String ANY = "*";

  /** The values of {@code Sec-Fetch-Site} for requests that no other origin initiated. */
  private static final Set<String> OWN_SITES = Set.of("same-origin", "none");

  private static final Map<String, String> PREFLIGHT_HEADERS =
      Map.of(
          "Access-Control-Allow-Methods", "GET, HEAD",
          "Access-Control-Allow-Headers", "Authorization, Last-Event-ID",
          "Access-Control-Max-Age", "7200");

  private final Set<String> allowed;

  /**
   * Creates the policy.
   *
   * @param allowed origins as they appear in the {@code Origin} header, or {@link #ANY}
   */
  OriginPolicy(List<String> allowed) {
    this.allowed = Set.copyOf(allowed);
  }

  /** Returns whether the request comes from another origin that is not allowed. */
  boolean isForbidden(Request request) {
    return !allowed.contains(ANY)
        && isCrossOrigin(request.headers())
        && !allowed.contains(request.header("Origin").orElse(""));
  }

  /**
   * Returns whether a page of another origin initiated the request. A top-level navigation, such as
   * following a link to this node, does not count.
   */
  private static boolean isCrossOrigin(MultiMap headers) {
    String site = headers.get("Sec-Fetch-Site");
    if (site != null) {
      return !OWN_SITES.contains(site) && !"document".equals(headers.get("Sec-Fetch-Dest"));
    }
    String origin = headers.get("Origin");
    return origin != null && !origin.endsWith("://" + requestedHost(headers));
  }

  /**
   * Returns the host in the browser's URL. If X-Forwarded-Host lists several hosts, that is the
   * first, which the proxy nearest to the browser has added.
   */
  private static @Nullable String requestedHost(MultiMap headers) {
    String forwarded = headers.get(ForwardedHeaders.HOST);
    return forwarded == null ? headers.get("Host") : forwarded.split(",", -1)[0].strip();
  }

  /**
   * Returns the CORS headers that let the requesting page read the response, or none if its origin
   * is not allowed.
   */
  Map<String, String> headersFor(Request request) {
    String origin = request.headers().get("Origin");
    String allowOrigin = allowed.contains(ANY) ? ANY : origin;
    if (origin == null || !allowed.contains(allowOrigin)) {
      return Map.of();
    }
    return Map.of(
        "Access-Control-Allow-Origin", allowOrigin,
        "Access-Control-Expose-Headers", "Retry-After",
        "Vary", "Origin");
  }

  /** Returns whether the request is a CORS preflight, which browsers send without the API token. */
  static boolean isPreflight(Request request) {
    return request.method().equals(HttpMethod.OPTIONS)
        && request.headers().contains("Origin")
        && request.headers().contains("Access-Control-Request-Method");
  }

  /**
   * Returns the response that approves a preflight. It is the same for every path, so it does not
   * reveal which paths exist.
   */
  static Response preflight(Request request) {
    boolean isPrivate = request.headers().contains("Access-Control-Request-Private-Network");
    return Response.empty(204)
        .with(PREFLIGHT_HEADERS)
        .with(isPrivate ? Map.of("Access-Control-Allow-Private-Network", "true") : Map.of());
  }
}
