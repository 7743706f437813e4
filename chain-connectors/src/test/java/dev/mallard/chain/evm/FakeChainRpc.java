package dev.mallard.chain.evm;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A JSON-RPC server that returns a canned response for each method, and for each contract call by
 * its selector. It requires basic authentication with the credentials in its URL.
 */
final class FakeChainRpc implements AutoCloseable {
  private static final Pattern METHOD = Pattern.compile("\"method\":\"(\\w+)\"");
  private static final Pattern SELECTOR = Pattern.compile("\"data\":\"(0x[0-9a-f]{8})");

  private final Map<String, String> responses = new ConcurrentHashMap<>();
  private final Map<String, String> nextResponses = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final StubHttpServer server;

  FakeChainRpc() throws IOException {
    server = StubHttpServer.start("/", this::handle);
  }

  URI url() {
    return URI.create("http://ann:s%40cret@127.0.0.1:" + server.port());
  }

  /**
   * Sets the JSON result for {@code key}, which is a method name or {@code eth_call:0xSELECTOR}.
   */
  void result(String key, String json) {
    responses.put(key, "\"result\":" + json);
  }

  /** Overrides the result of the next request for {@code key}. */
  void resultOnce(String key, String json) {
    nextResponses.put(key, "\"result\":" + json);
  }

  /** Makes requests for {@code key} fail with a JSON-RPC error that has the given message. */
  void error(String key, String message) {
    responses.put(key, "\"error\":{\"code\":-32000,\"message\":\"" + message + "\"}");
  }

  List<String> requests() {
    return requests;
  }

  private void handle(HttpExchange exchange) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    requests.add(request);
    boolean isAuthorized =
        "Basic YW5uOnNAY3JldA==".equals(exchange.getRequestHeaders().getFirst("authorization"));
    String method = group(METHOD, request);
    String key = method.equals("eth_call") ? "eth_call:" + group(SELECTOR, request) : method;
    String body = nextResponses.containsKey(key) ? nextResponses.remove(key) : responses.get(key);
    byte[] response = ("{\"id\":0," + body + "}").getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(isAuthorized ? 200 : 401, response.length);
    exchange.getResponseBody().write(response);
    exchange.close();
  }

  @Override
  public void close() {
    server.close();
  }

  private static String group(Pattern pattern, String request) {
    Matcher matcher = pattern.matcher(request);
    return matcher.find() ? matcher.group(1) : "";
  }
}
