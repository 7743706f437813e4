package dev.mallard.api.http;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One operation of the OpenAPI document.
 *
 * @param path with the router's placeholder: {@code /v1/streams/:id}
 * @param mediaTypes what it can respond with; the first when the client has no preference
 * @param parameters names of its query parameters
 * @param handler responds, now or later, exactly once; called on the server's event loop
 */
public record Operation(
    String path, List<String> mediaTypes, Set<String> parameters, Consumer<Exchange> handler) {
  public static final String JSON = "application/json";
  public static final String TEXT = "text/plain";

  /** The probes, which {@link RequestFilter} lets pass without a token. */
  public static final String LIVE = "/health/live";

  public static final String READY = "/health/ready";

  /** One that responds with JSON. */
  public static Operation get(String path, Consumer<Exchange> handler, String... parameters) {
    return new Operation(path, List.of(JSON), Set.of(parameters), handler);
  }

  /** The same with other media types. */
  public Operation producing(String... types) {
    return new Operation(path, List.of(types), parameters, handler);
  }
}
