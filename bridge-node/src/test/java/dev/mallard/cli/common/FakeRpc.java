package dev.mallard.cli.common;

import dev.mallard.fixture.StubHttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A minimal JSON-RPC server that returns a fixed result for each method. */
public final class FakeRpc implements AutoCloseable {
  private final StubHttpServer server;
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
    server =
        StubHttpServer.responding(request -> {
          String method = new JsonObject(request).getString("method");
          return new JsonObject().put("result", results.get(method)).encode();
        });
  }

  void stub(String method, Object result) {
    results.put(method, result);
  }

  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
  }
}
