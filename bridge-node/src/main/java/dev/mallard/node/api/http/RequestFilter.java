package dev.mallard.node.api.http;

import dev.mallard.config.ApiToken;
import dev.mallard.config.NodeConfig;
import dev.mallard.picsou.internal.limit.TokenBuckets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides whether an HTTP request may reach a REST operation. It checks, in this order, that the
 * request has no body, names a loopback host (if the server listens on loopback), comes from an
 * allowed origin, is within the rate limit, and has the API token if its path needs one. The
 * liveness probe skips the last two checks.
 */
final class RequestFilter {
  private static final Pattern LOOPBACK_NAME =
      Pattern.compile("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:[0-9]{1,5})?");
  private static final String BEARER = "bearer ";

  /**
   * The paths that {@code api.public} opens to clients without the API token, in addition to the
   * web UI's files. If no token is configured, they are also the paths that requests through a
   * reverse proxy may use. Dapps and users need them. Paths for operators, such as {@code
   * /v1/status} and {@code /metrics}, are not among them.
   */
  private static final Pattern PUBLIC_PATHS =
      Pattern.compile(
          "/openapi\\.yaml|/v1/(bundles|events|deployment|escrow|gas|governance|quote|transfers|messages(/.*)?)");

  private final NodeConfig.Api config;
  private final Optional<ApiToken> token;
  private final OriginPolicy origins;
  private final WebUi webUi;
  private final TokenBuckets<Client> anonymousRates;

  /**
   * The rate limits of requests that carry the API token. They are kept apart from those of
   * anonymous requests, so that anonymous requests cannot use up an operator's allowance.
   */
  private final TokenBuckets<Client> authenticatedRates;

  RequestFilter(
      NodeConfig.Api config,
      Optional<ApiToken> token,
      OriginPolicy origins,
      ApiLimits limits,
      WebUi webUi) {
    this.config = config;
    this.token = token;
    this.origins = origins;
    this.anonymousRates = rate(limits);
    this.authenticatedRates = rate(limits);
    this.webUi = webUi;
  }

  private static TokenBuckets<Client> rate(ApiLimits limits) {
    return new TokenBuckets<>(
        limits.requestsPerSecond(), limits.requestsBurst(), limits.clientsMax(), System::nanoTime);
  }

  /** Returns the reason to refuse the request, or empty if it may proceed. */
  Optional<Problem> checkRequest(Request request) {
    if (hasBody(request)) {
      return Optional.of(Problem.BODY_REFUSED);
    }
    if (config.isLoopback() && !hasLoopbackHost(request)) {
      return Optional.of(Problem.FOREIGN_HOST);
    }
    if (origins.isForbidden(request)) {
      return Optional.of(Problem.FOREIGN_ORIGIN);
    }
    if (Operation.LIVE.equals(request.path())) {
      return Optional.empty();
    }
    boolean isAuthorized = isAuthorized(request);
    if (!(isAuthorized ? authenticatedRates : anonymousRates).tryAcquire(request.client())) {
      return Optional.of(Problem.RATE_LIMITED);
    }
    return isOperator(request) || isExemptFromToken(request)
        ? Optional.empty()
        : Optional.of(Problem.UNAUTHORIZED);
  }

  /**
   * Returns whether the client may see the node's operational state. If an API token is configured,
   * the client must have sent it. Otherwise the server listens only on loopback, so every request
   * counts as the operator's unless it came through a proxy.
   */
  boolean isOperator(Request request) {
    return token.isEmpty() ? !request.isForwarded() : isAuthorized(request);
  }

  /** Returns whether the request may be served without the API token. */
  private boolean isExemptFromToken(Request request) {
    return OriginPolicy.isPreflight(request)
        || (Operation.READY.equals(request.path()) && !request.headers().contains("Authorization"))
        || ((config.isPublic() || token.isEmpty())
            && (webUi.has(request.path()) || PUBLIC_PATHS.matcher(request.path()).matches()));
  }

  private static boolean hasBody(Request request) {
    String length = request.headers().get("Content-Length");
    return request.headers().contains("Transfer-Encoding")
        || (length != null && !length.equals("0"));
  }

  /**
   * Returns whether the {@code Host} header names the loopback interface. This defeats DNS
   * rebinding, in which a web page's host name is made to resolve to this machine.
   */
  private static boolean hasLoopbackHost(Request request) {
    List<String> hosts = request.headers().getAll("Host");
    return hosts.size() == 1
        && LOOPBACK_NAME.matcher(hosts.getFirst().toLowerCase(Locale.ROOT)).matches();
  }

  private boolean isAuthorized(Request request) {
    String header = request.headers().get("Authorization");
    return token.isPresent()
        && header != null
        && header.regionMatches(true, 0, BEARER, 0, BEARER.length())
        && token.get().matches(header.substring(BEARER.length()).strip());
  }
}
