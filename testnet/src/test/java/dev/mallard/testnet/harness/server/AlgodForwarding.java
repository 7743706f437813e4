package dev.mallard.testnet.harness.server;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The handler of a test's proxy for algod. */
public final class AlgodForwarding {
  private AlgodForwarding() {}

  /** Sends a request to a path of algod, and relays the response. An error keeps its status. */
  public static void forward(
      HttpEndpoint algod, HttpExchange exchange, String path, int successStatus)
      throws IOException {
    try (exchange) {
      int status = successStatus;
      byte[] body;
      try {
        body =
            exchange.getRequestMethod().equals("POST")
                ? algod.post(path, "application/msgpack", exchange.getRequestBody().readAllBytes())
                : algod.getOrThrow(path);
      } catch (HttpStatusException refused) {
        status = refused.status();
        body = refused.body().getBytes(StandardCharsets.UTF_8);
      }
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
