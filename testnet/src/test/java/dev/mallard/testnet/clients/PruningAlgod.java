package dev.mallard.testnet.clients;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** A read-only proxy for an algod, which hides old blocks and lets a test act between requests. */
final class PruningAlgod implements AutoCloseable {
  private static final String BLOCKS = "/v2/blocks/";

  /** Runs before a request is passed on. */
  interface Hook {
    void before(String request) throws IOException;
  }

  volatile long oldestBlock;
  volatile Hook hook = _ -> {};

  private final HttpEndpoint algod;
  private final StubHttpServer server;

  PruningAlgod(HttpEndpoint algod) throws IOException {
    this.algod = algod;
    this.server = StubHttpServer.start("/", this::handle);
  }

  URI url() {
    return URI.create(server.url());
  }

  @Override
  public void close() {
    server.close();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    boolean isPruned =
        path.startsWith(BLOCKS) && Long.parseLong(path.substring(BLOCKS.length())) < oldestBlock;
    // Algod answers alike for a pruned block and a future one.
    String request = isPruned ? BLOCKS + Integer.MAX_VALUE : exchange.getRequestURI().toString();
    int status = 200;
    byte[] body;
    try (exchange) {
      try {
        hook.before(request);
        body = algod.getOrThrow(request);
      } catch (HttpStatusException refused) {
        status = refused.status();
        body = refused.body().getBytes(StandardCharsets.UTF_8);
      }
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
