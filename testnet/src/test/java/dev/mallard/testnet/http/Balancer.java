package dev.mallard.testnet.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.fixture.ScriptedServer;
import dev.mallard.fixture.ScriptedServer.Exchange;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A load balancer with two backends. One is a real chain node. The other lacks that node's newest
 * blocks, and the transactions in them or in its pool.
 */
final class Balancer implements AutoCloseable {
  private final HttpEndpoint node;
  private final ScriptedServer server;
  private volatile Backend lagging = this::forward;
  private volatile Predicate<Exchange> isForLagging = _ -> false;

  /** A server behind the balancer. */
  interface Backend {
    Reply serve(Exchange request) throws IOException;
  }

  /** A response, whose body has one character for each byte. */
  record Reply(int status, String body) {
    JsonNode json() {
      return JsonMapper.shared().readTree(body);
    }
  }

  Balancer(HttpEndpoint node) throws IOException {
    this.node = node;
    this.server = new ScriptedServer(this::serve);
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.port());
  }

  List<Exchange> requests() {
    return server.requests();
  }

  void setLagging(Backend backend) {
    lagging = backend;
  }

  /**
   * Routes the next requests by their letters, L for lagging and C for current. The last letter
   * applies from then on.
   */
  void route(String letters) {
    int first = requests().size() + 1;
    lagIf(request ->
        letters.charAt(Math.clamp((long) request.number() - first, 0, letters.length() - 1))
            == 'L');
  }

  void lagIf(Predicate<Exchange> condition) {
    isForLagging = condition;
  }

  static String path(Exchange request) {
    return request.line().split(" ", -1)[1];
  }

  Reply forward(Exchange request) throws IOException {
    return forward(path(request), request.body());
  }

  /** Returns the real node's response. A request without a body is a GET request. */
  Reply forward(String path, String body) throws IOException {
    try {
      byte[] response =
          body.isEmpty() ? node.getOrThrow(path) : node.post(path, body.getBytes(ISO_8859_1));
      return new Reply(200, new String(response, ISO_8859_1));
    } catch (HttpStatusException refusal) {
      return new Reply(refusal.status(), refusal.body());
    }
  }

  private void serve(Exchange request) throws IOException {
    Reply reply = isForLagging.test(request) ? lagging.serve(request) : forward(request);
    request.respond(reply.status(), reply.body());
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
