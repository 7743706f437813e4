package dev.mallard.node.api.http;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One operation of the OpenAPI document.
 *
 * @param path the path in the router's syntax, for example {@code /v1/streams/:id}
 * @param mediaTypes the supported response types; the first is used if the client has no preference
 * @param parameters the names of the accepted query parameters
 * @param handler called on the server's event loop; must respond exactly once, immediately or later
 */
public record Operation(
    String path, List<String> mediaTypes, Set<String> parameters, Consumer<Exchange> handler) {
  public static final String JSON = "application/json";
  public static final String TEXT = "text/plain";

  /**
   * The path of the liveness probe. {@link RequestFilter} requires no API token for it or for
   * {@link #READY}, but refuses a request for {@link #READY} that carries a wrong token.
   */
  public static final String LIVE = "/health/live";

  public static final String READY = "/health/ready";

  /** Returns a GET operation that responds with JSON. */
  public static Operation get(String path, Consumer<Exchange> handler, String... parameters) {
    return new Operation(path, List.of(JSON), Set.of(parameters), handler);
  }

  /** Returns a copy of this operation that responds with the given media types. */
  public Operation producing(String... types) {
    return new Operation(path, List.of(types), parameters, handler);
  }
}
