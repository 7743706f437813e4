package dev.mallard.app.cli;

import com.sun.net.httpserver.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A minimal JSON-RPC server that returns a fixed result for each method. */
public final class FakeRpc implements AutoCloseable {
  private final HttpServer server;
  private final Map<String, Object> results = new ConcurrentHashMap<>();

  public FakeRpc(long chainId, long headSeconds) throws IOException {
    JsonObject block =
        new JsonObject()
            .put("number", "0x10")
            .put("hash", "0x" + "1".repeat(64))
            .put("parentHash", "0x" + "0".repeat(64))
            .put("timestamp", "0x" + Long.toHexString(headSeconds));
    results.put("eth_chainId", "0x" + Long.toHexString(chainId));
    results.put("eth_getBlockByNumber", block);
    results.put("eth_getCode", "0x60");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String request =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          String method = new JsonObject(request).getString("method");
          byte[] response =
              new JsonObject()
                  .put("result", results.get(method))
                  .encode()
                  .getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, response.length);
          exchange.getResponseBody().write(response);
          exchange.close();
        });
    server.start();
  }

  void stub(String method, Object result) {
    results.put(method, result);
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
