package dev.mallard.api.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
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
    HttpHeaders headers) {

  /** Empty if the URL has escapes that are none. */
  static Optional<Request> read(Client client, HttpRequest request) {
    QueryStringDecoder url = new QueryStringDecoder(request.uri());
    try {
      return Optional.of(
          new Request(client, request.method(), url.path(), url.parameters(), request.headers()));
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  /** Whether it changes nothing by its method. */
  boolean isReading() {
    return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
  }
}
