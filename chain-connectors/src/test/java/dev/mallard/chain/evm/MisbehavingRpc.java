package dev.mallard.chain.evm;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionDecoder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A JSON-RPC proxy in front of a real chain, into which tests inject faults. */
public final class MisbehavingRpc implements AutoCloseable {
  private final JsonMapper json = JsonMapper.builder().build();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicReference<@Nullable RuntimeException> rewriterFailure =
      new AtomicReference<>();
  private final AtomicLong requests = new AtomicLong();
  private final HttpServer server;
  private final URI target;
  private volatile Fault fault = Fault.NONE;
  private volatile Predicate<RawTransaction> isRefused = transaction -> false;
  private volatile String refusal = "";
  private volatile Rewriter rewriter = (method, params, response) -> {};

  /** A fault that affects a whole HTTP request. */
  enum Fault {
    NONE,
    STATUS_500,
    NO_JSON,
    /** The response declares its full length, but ends halfway. */
    CUT,
    CLOSED_SOCKET,
    /** The chain receives the request, but the caller gets no response. */
    ANSWER_LOST,
    SILENCE,
    /**
     * The response is a slow trickle of single spaces, which lasts longer than the test's request
     * timeout.
     */
    TRICKLE,
    /** The response exceeds any size limit. */
    ENDLESS,
    /** The response is valid JSON, but not a response to the request. */
    OTHER_JSON
  }

  /** Rewrites individual JSON-RPC responses. */
  @FunctionalInterface
  public interface Rewriter {
    /**
     * Returns a rewriter that changes the first log of each non-empty {@code eth_getLogs} response.
     */
    static Rewriter ofFirstLog(java.util.function.Consumer<ObjectNode> change) {
      return (method, params, response) -> {
        if (method.equals("eth_getLogs") && !response.get("result").isEmpty()) {
          change.accept((ObjectNode) response.get("result").get(0));
        }
      };
    }

    /**
     * Modifies {@code response} in place. It is the whole JSON-RPC response object, including
     * {@code result}.
     */
    void rewrite(String method, JsonNode params, ObjectNode response);
  }

  private MisbehavingRpc(URI target) throws IOException {
    this.target = target;
    this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
    server.setExecutor(executor);
    server.createContext("/", this::handle);
    server.start();
  }

  public static MisbehavingRpc inFrontOf(TestNode node) throws IOException {
    return new MisbehavingRpc(node.url());
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  void inject(Fault injected) {
    fault = injected;
  }

  public void inject(Rewriter injected) {
    rewriter = injected;
  }

  /**
   * Rejects matching transactions with the given error message, without forwarding them to the
   * chain.
   */
  public void refuse(Predicate<RawTransaction> filter, String message) {
    refusal = message;
    isRefused = filter;
  }

  public void clearFaults() {
    isRefused = transaction -> false;
    fault = Fault.NONE;
    rewriter = (method, params, response) -> {};
  }

  public long requests() {
    return requests.get();
  }

  /**
   * Stops the proxy, and fails the test if a rewriter has thrown. To the connector, such a bug
   * would only look like a closed socket.
   */
  @Override
  public void close() {
    server.stop(0);
    executor.shutdownNow();
    http.shutdownNow();
    RuntimeException bug = rewriterFailure.get();
    if (bug != null) {
      throw new AssertionError("a response rewriter threw an exception", bug);
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    byte[] request = exchange.getRequestBody().readAllBytes();
    if (request.length
        == 0) { // A WebSocket client of an earlier test may be reconnecting to this reused port.
      exchange.sendResponseHeaders(400, -1);
      return;
    }
    requests.incrementAndGet();
    try (exchange) {
      switch (fault) {
        case NONE -> reply(exchange, relay(request));
        case STATUS_500 -> {
          exchange.sendResponseHeaders(500, 2);
          exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
        }
        case NO_JSON -> reply(exchange, bytes("<html>Bad Gateway</html>"));
        case OTHER_JSON -> reply(exchange, bytes("{\"result\":[[[[{\"id\":-1}]]]],\"id\":77}"));
        case CUT -> {
          byte[] response = relay(request);
          exchange.sendResponseHeaders(200, response.length);
          exchange.getResponseBody().write(response, 0, response.length / 2);
          exchange.getResponseBody().flush();
        }
        case CLOSED_SOCKET -> {}
        case ANSWER_LOST -> relay(request);
        case SILENCE -> LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
        case TRICKLE -> streamSpaces(exchange, 1, TimeUnit.MILLISECONDS.toNanos(50));
        case ENDLESS -> streamSpaces(exchange, 1 << 16, 0);
      }
    }
  }

  private static void streamSpaces(HttpExchange exchange, int bytes, long pauseNanos)
      throws IOException {
    exchange.sendResponseHeaders(200, 0);
    OutputStream out = exchange.getResponseBody();
    byte[] spaces = " ".repeat(bytes).getBytes(StandardCharsets.UTF_8);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
    while (System.nanoTime() < end) {
      out.write(spaces);
      out.flush();
      LockSupport.parkNanos(pauseNanos);
    }
  }

  private byte[] relay(byte[] request) throws IOException {
    try {
      JsonNode call = json.readTree(request);
      if (call.path("method").asString("").equals("eth_sendRawTransaction")
          && isRefused.test(TransactionDecoder.decode(call.at("/params/0").stringValue()))) {
        return json.writeValueAsBytes(Map.of("error", Map.of("code", -32000, "message", refusal)));
      }
      HttpRequest forwarded =
          HttpRequest.newBuilder(target)
              .header("content-type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofByteArray(request))
              .build();
      byte[] response = http.send(forwarded, HttpResponse.BodyHandlers.ofByteArray()).body();
      return json.writeValueAsBytes(applyRewriter(json.readTree(request), json.readTree(response)));
    } catch (RuntimeException e) {
      rewriterFailure.set(e);
      throw e;
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private JsonNode applyRewriter(JsonNode request, JsonNode response) {
    if (!request.isArray()) {
      rewriter.rewrite(
          request.get("method").stringValue(), request.get("params"), (ObjectNode) response);
      return response;
    }
    if (!response.isArray()) {
      return response; // The chain has rejected the whole batch.
    }
    for (JsonNode element : response) {
      JsonNode call = request.get(element.get("id").intValue());
      rewriter.rewrite(call.get("method").stringValue(), call.get("params"), (ObjectNode) element);
    }
    return response;
  }

  private static void reply(HttpExchange exchange, byte[] body) throws IOException {
    exchange.getResponseHeaders().set("content-type", "application/json");
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
