package dev.mallard.testnet.abci;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mallard.chain.http.HttpEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Stands before a real RPC, and changes questions or answers when it is told to. */
final class LyingRpc implements AutoCloseable {
  private final HttpEndpoint real;
  private final HttpServer server;
  private volatile Lie lie = (path, truth) -> truth.at(path);

  /** What the real RPC says. */
  interface Truth {
    String at(String path) throws IOException;
  }

  /** Transactions have the path "/". */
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
      exchange
          .getResponseHeaders()
          .add("Connection", "close"); // kept ones wait 40 ms for each answer
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
