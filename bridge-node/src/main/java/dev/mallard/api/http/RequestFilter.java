package dev.mallard.api.http;

import dev.mallard.config.ApiToken;
import dev.mallard.config.NodeConfig;
import dev.mallard.limit.TokenBuckets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** What every request must pass before an operation sees it, in one order. */
final class RequestFilter {
  private static final Pattern LOOPBACK_NAME =
      Pattern.compile("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:[0-9]{1,5})?");
  private static final String BEARER = "bearer ";

  /** What dapps and people need: nothing of it says how this node does. */
  private static final Pattern FOR_EVERYBODY =
      Pattern.compile(
          "/openapi\\.yaml|/v1/(bundles|events|deployment|escrow|governance|quote|transfers|messages(/.*)?)");

  private final NodeConfig.Api config;
  private final Optional<ApiToken> token;
  private final Origins origins;
  private final WebUi page;
  private final TokenBuckets<Client> withoutToken;

  /** Apart, so that no other client's requests use up an operator's rate. */
  private final TokenBuckets<Client> withToken;

  RequestFilter(
      NodeConfig.Api config,
      Optional<ApiToken> token,
      Origins origins,
      ApiLimits limits,
      WebUi page) {
    this.config = config;
    this.token = token;
    this.origins = origins;
    this.withoutToken = rate(limits);
    this.withToken = rate(limits);
    this.page = page;
  }

  private static TokenBuckets<Client> rate(ApiLimits limits) {
    return new TokenBuckets<>(
        limits.requestsPerSecond(), limits.requestsBurst(), limits.clientsMax(), System::nanoTime);
  }

  /** Why the request goes no further; empty if it may. */
  Optional<Problem> checkRequest(Request request) {
    if (hasBody(request)) {
      return Optional.of(Problem.BODY_REFUSED);
    }
    if (config.isLoopback() && !isForLoopback(request)) {
      return Optional.of(Problem.FOREIGN_HOST);
    }
    if (origins.isForbidden(request)) {
      return Optional.of(Problem.FOREIGN_ORIGIN);
    }
    if (Operation.LIVE.equals(request.path())) {
      return Optional.empty();
    }
    boolean isAuthorized = isAuthorized(request);
    if (!(isAuthorized ? withToken : withoutToken).isWithin(request.client())) {
      return Optional.of(Problem.TOO_FAST);
    }
    return isAuthorized || isOpen(request) ? Optional.empty() : Optional.of(Problem.UNAUTHORIZED);
  }

  /** Whether the client may learn how this node does. */
  boolean isOperator(Request request) {
    return token.isEmpty() || isAuthorized(request);
  }

  /** Whether nobody needs a token for it. */
  private boolean isOpen(Request request) {
    return token.isEmpty()
        || Origins.isPreflight(request)
        || (Operation.READY.equals(request.path()) && !request.headers().contains("Authorization"))
        || (config.isPublic()
            && (page.has(request.path()) || FOR_EVERYBODY.matcher(request.path()).matches()));
  }

  private static boolean hasBody(Request request) {
    String length = request.headers().get("Content-Length");
    return request.headers().contains("Transfer-Encoding")
        || (length != null && !length.equals("0"));
  }

  /** Refuses DNS rebinding: a web page whose name was made to resolve to this machine. */
  private static boolean isForLoopback(Request request) {
    List<String> hosts = request.headers().getAll("Host");
    return hosts.size() == 1
        && LOOPBACK_NAME.matcher(hosts.getFirst().toLowerCase(Locale.ROOT)).matches();
  }

  private boolean isAuthorized(Request request) {
    String header = request.headers().get("Authorization");
    return token.isPresent()
        && header != null
        && header.regionMatches(true, 0, BEARER, 0, BEARER.length())
        && token.get().isPresentedAs(header.substring(BEARER.length()).strip());
  }
}
