package dev.mallard.api;

import dev.mallard.config.ApiToken;
import dev.mallard.config.NodeConfig;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** What every request must pass before an operation sees it, in one order. */
final class Gate {
  private static final Pattern LOOPBACK_NAME =
      Pattern.compile("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:[0-9]{1,5})?");
  private static final String BEARER = "bearer ";

  /** What dapps and people need: nothing of it says how this node does. */
  private static final Pattern FOR_EVERYBODY =
      Pattern.compile(
          "/openapi\\.yaml|/v1/(bundles|events|deployment|governance|quote|transfers|messages(/.*)?)");

  private final NodeConfig.Api config;
  private final Optional<ApiToken> token;
  private final Origins origins;
  private final RateLimit ofStrangers;
  private final RateLimit ofOperator;
  private final Page page;

  /**
   * @param ofStrangers what each client may ask without the token
   * @param ofOperator with it: nobody else's requests keep those from their answers
   */
  Gate(
      NodeConfig.Api config,
      Optional<ApiToken> token,
      Origins origins,
      RateLimit ofStrangers,
      RateLimit ofOperator,
      Page page) {
    this.config = config;
    this.token = token;
    this.origins = origins;
    this.ofStrangers = ofStrangers;
    this.ofOperator = ofOperator;
    this.page = page;
  }

  /** Why the request goes no further; empty if it may. */
  Optional<Problem> checkRequest(Request request) {
    if (hasBody(request)) {
      return Optional.of(Problem.bodyRefused());
    }
    if (config.isLoopback() && !isForLoopback(request)) {
      return Optional.of(Problem.foreignHost());
    }
    if (origins.isForbidden(request)) {
      return Optional.of(Problem.foreignOrigin());
    }
    if (LiveHandler.PATH.equals(request.path())) {
      return Optional.empty();
    }
    boolean isAuthorized = isAuthorized(request);
    if (!(isAuthorized ? ofOperator : ofStrangers).isWithin(request.client())) {
      return Optional.of(Problem.tooFast());
    }
    return isAuthorized || isOpen(request) ? Optional.empty() : Optional.of(Problem.unauthorized());
  }

  /** Whether the client may learn how this node does. */
  boolean isOperator(Request request) {
    return token.isEmpty() || isAuthorized(request);
  }

  /** Whether nobody needs a token for it. */
  private boolean isOpen(Request request) {
    return token.isEmpty()
        || Origins.isPreflight(request)
        || (ReadyHandler.PATH.equals(request.path())
            && !request.headers().contains("Authorization"))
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
