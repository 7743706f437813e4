package dev.mallard.testnet.abci;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mallard.chain.http.HttpEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** A proxy in front of a real RPC that a test can make alter requests or responses. */
final class LyingRpc implements AutoCloseable {
  private final HttpEndpoint real;
  private final HttpServer server;
  private volatile Lie lie = (path, truth) -> truth.at(path);

  /** Forwards a request to the real RPC and returns its response. */
  interface Truth {
    String at(String path) throws IOException;
  }

  /** Produces the proxy's response to a request. Transactions have the path "/". */
  interface Lie {
    String answer(String path, Truth truth) throws IOException;
  }

  LyingRpc(URI url) throws IOException {
    real = new HttpEndpoint(url, AbciChain.PATIENCE, 1 << 22);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  void tell(Lie next) {
    lie = next;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      Truth truth =
          path ->
              new String(
                  body.length == 0 ? real.get(path) : real.post(body), StandardCharsets.UTF_8);
      byte[] answer =
          lie.answer(exchange.getRequestURI().toString(), truth).getBytes(StandardCharsets.UTF_8);
      // A keep-alive connection would delay each response by 40 ms.
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
