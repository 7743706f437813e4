package dev.mallard.testnet.harness.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mallard.chain.http.HttpEndpoint;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionDecoder;
import org.web3j.crypto.transaction.type.Transaction1559;

/**
 * A JSON-RPC proxy that makes an anvil respond like another execution client or a hosted RPC
 * provider.
 */
public final class DialectProxy implements AutoCloseable {
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicReference<RuntimeException> ruleFailure = new AtomicReference<>();
  private final HttpEndpoint anvil;
  private final HttpServer server;
  private volatile List<Rule> rules = List.of();

  /** One behaviour in which the emulated client differs from anvil. */
  @FunctionalInterface
  public interface Rule {
    /**
     * Returns the JSON-RPC response to the call, or null to leave the call to the next rule. If all
     * rules return null, the proxy forwards the call to anvil.
     */
    JsonObject apply(Call call) throws IOException;
  }

  /** Thrown by a rule to reject the whole HTTP request with a given status and body. */
  public static final class HttpRefusal extends IOException {
    private static final long serialVersionUID = 1L;
    private final int status;

    public HttpRefusal(int status, String body) {
      super(body);
      this.status = status;
    }
  }

  /** One JSON-RPC call, from an HTTP request that contains {@code batchSize} calls. */
  public record Call(JsonObject json, int batchSize, HttpEndpoint anvil) {
    public boolean is(String methodPrefix) {
      return json.getString("method").startsWith(methodPrefix);
    }

    public JsonArray params() {
      return json.getJsonArray("params");
    }

    public JsonObject forward() throws IOException {
      return new JsonObject(Buffer.buffer(anvil.post(json.toBuffer().getBytes())));
    }

    public JsonObject request(String method, Object... params) throws IOException {
      return new Call(
              json.copy().put("method", method).put("params", JsonArray.of(params)), 1, anvil)
          .forward();
    }

    long latestBlock() throws IOException {
      return Long.decode(request("eth_blockNumber").getString("result"));
    }

    /**
     * Returns the block number in the named field of an {@code eth_getLogs} filter, or -1 if the
     * field is absent or the call is to another method.
     */
    public long logBlock(String bound) {
      return is("eth_getLogs") ? Long.decode(params().getJsonObject(0).getString(bound, "-1")) : -1;
    }

    public boolean sends(Predicate<SentTransaction> matches) {
      if (!is("eth_sendRawTransaction")) {
        return false;
      }
      RawTransaction raw = TransactionDecoder.decode(params().getString(0));
      int bytes = params().getString(0).length() / 2 - 1;
      long gas = raw.getGasLimit().longValueExact();
      return matches.test(
          raw.getTransaction() instanceof Transaction1559 typed
              ? new SentTransaction(
                  true,
                  bytes,
                  gas,
                  typed.getMaxPriorityFeePerGas().longValueExact(),
                  typed.getMaxFeePerGas().longValueExact())
              : new SentTransaction(
                  false,
                  bytes,
                  gas,
                  raw.getGasPrice().longValueExact(),
                  raw.getGasPrice().longValueExact()));
    }
  }

  /**
   * The properties of a submitted transaction that rules can test. The tip and the fee cap are in
   * wei per gas.
   */
  public record SentTransaction(boolean isTyped, int bytes, long gas, long tip, long feeCap) {}

  public DialectProxy(URI target) throws IOException {
    anvil = new HttpEndpoint(target, Duration.ofMinutes(1), 1 << 26);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 64);
    server.setExecutor(executor);
    server.createContext("/", this::handle);
    server.start();
  }

  public static JsonObject error(int code, String message) {
    return JsonObject.of("error", JsonObject.of("code", code, "message", message));
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  public void setRules(List<Rule> dialect) {
    rules = dialect;
  }

  private void handle(HttpExchange exchange) throws IOException {
    int status = 200;
    String body;
    try {
      body = respond(Json.decodeValue(Buffer.buffer(exchange.getRequestBody().readAllBytes())));
    } catch (HttpRefusal refusal) {
      status = refusal.status;
      body = refusal.getMessage();
    } catch (RuntimeException failed) {
      ruleFailure.set(failed);
      throw failed;
    }
    try (exchange) {
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      // On a keep-alive connection, delayed TCP ACKs would slow down each response.
      exchange.getResponseHeaders().set("connection", "close");
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  private String respond(Object request) throws IOException {
    JsonArray calls = request instanceof JsonArray batch ? batch : JsonArray.of(request);
    JsonArray responses = new JsonArray();
    for (int i = 0; i < calls.size(); i++) {
      JsonObject call = calls.getJsonObject(i);
      responses.add(apply(new Call(call, calls.size(), anvil)).put("id", call.getValue("id")));
    }
    return request instanceof JsonArray ? responses.encode() : responses.getJsonObject(0).encode();
  }

  private JsonObject apply(Call call) throws IOException {
    for (Rule rule : rules) {
      JsonObject response = rule.apply(call);
      if (response != null) {
        return response;
      }
    }
    return call.forward();
  }

  @Override
  public void close() {
    server.stop(0);
    executor.shutdownNow();
    if (ruleFailure.get() != null) {
      throw new AssertionError("a rule failed", ruleFailure.get());
    }
  }
}
