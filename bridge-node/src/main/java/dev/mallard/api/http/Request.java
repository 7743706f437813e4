package dev.mallard.api.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a client asks.
 *
 * @param path decoded
 * @param query decoded
 */
public record Request(
    Client client,
    HttpMethod method,
    String path,
    Map<String, List<String>> query,
    MultiMap headers) {

  /** Empty if the URL has escapes that are none. */
  static Optional<Request> read(Client client, HttpServerRequest request) {
    QueryStringDecoder url = new QueryStringDecoder(request.uri());
    try {
      return Optional.of(
          new Request(client, request.method(), url.path(), url.parameters(), request.headers()));
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  /** The first value of a header. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  /** Whether an encoded path is this request's. */
  boolean hasPath(String encoded) {
    return new QueryStringDecoder(encoded).path().equals(path);
  }

  /** Whether it changes nothing by its method. */
  boolean isReading() {
    return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
  }
}
