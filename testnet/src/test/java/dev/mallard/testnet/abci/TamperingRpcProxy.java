package dev.mallard.testnet.abci;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** A proxy in front of a real RPC server, with which a test can alter requests and responses. */
final class TamperingRpcProxy implements AutoCloseable {
  private final HttpEndpoint real;
  private final StubHttpServer server;
  private volatile Interceptor interceptor = (path, upstream) -> upstream.fetch(path);

  /** Forwards a request to the real RPC and returns its response. */
  interface Upstream {
    String fetch(String path) throws IOException;
  }

  /**
   * Produces the proxy's response to a request. A request that submits a transaction has the path
   * "/".
   */
  interface Interceptor {
    String respond(String path, Upstream upstream) throws IOException;
  }

  TamperingRpcProxy(URI url) throws IOException {
    real = new HttpEndpoint(url, AbciChain.TIMEOUT, 1 << 22);
    server = StubHttpServer.start("/", this::serve);
  }

  URI url() {
    return URI.create(server.url());
  }

  void setInterceptor(Interceptor next) {
    interceptor = next;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      Upstream upstream =
          path ->
              new String(
                  body.length == 0 ? real.get(path) : real.post(body), StandardCharsets.UTF_8);
      byte[] response =
          interceptor
              .respond(exchange.getRequestURI().toString(), upstream)
              .getBytes(StandardCharsets.UTF_8);
      // On a keep-alive connection, delayed TCP ACKs would add 40 ms to each response.
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(200, response.length);
      exchange.getResponseBody().write(response);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
