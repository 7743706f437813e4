package dev.mallard.node.api.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A parsed HTTP request.
 *
 * @param isForwarded whether the request has passed through a proxy
 * @param path the percent-decoded path
 * @param query the percent-decoded query parameters
 */
public record Request(
    Client client,
    boolean isForwarded,
    HttpMethod method,
    String path,
    Map<String, List<String>> query,
    MultiMap headers) {

  /** Parses a request, or returns empty if its URL has an invalid percent escape. */
  static Optional<Request> read(Client client, boolean isForwarded, HttpServerRequest request) {
    QueryStringDecoder url = new QueryStringDecoder(request.uri());
    try {
      return Optional.of(
          new Request(
              client,
              isForwarded,
              request.method(),
              url.path(),
              url.parameters(),
              request.headers()));
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the first value of a header, if the request has it. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  /** Returns whether the given percent-encoded path decodes to this request's path. */
  boolean hasPath(String encoded) {
    return new QueryStringDecoder(encoded).path().equals(path);
  }

  /** Returns whether the method is GET or HEAD. */
  boolean isGetOrHead() {
    return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
  }
}
