package dev.mallard.chain.algorand;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;

/** A loopback proxy for an algod, which a test can take down or make lose transactions. */
final class AlgodProxy implements AutoCloseable {
  private static final Pattern BLOCK = Pattern.compile("/v2/blocks/([0-9]+)");

  volatile boolean isDown;

  /** Earlier blocks are hidden, as if algod had pruned them. */
  volatile long oldestBlock;

  /** Whether all groups are refused for their fee. */
  volatile boolean isCongested;

  /** Selects the groups that are acknowledged and discarded, as if algod had lost its pool. */
  volatile Predicate<Bytes> loses = _ -> false;

  /** The reported last round, as if algod lagged; zero for the true one. */
  volatile long lastRound;

  /** Selects the simulations that are refused. */
  volatile Predicate<Bytes> failsSimulation = _ -> false;

  /** Changes a successful response, given the request's path. */
  volatile BiFunction<String, byte[], byte[]> edits = (_, response) -> response;

  private final HttpEndpoint algod;
  private final StubHttpServer server;

  AlgodProxy(HttpEndpoint algod) throws IOException {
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
    try (exchange) {
      String path = exchange.getRequestURI().toString();
      byte[] body = exchange.getRequestBody().readAllBytes();
      Matcher block = BLOCK.matcher(path);
      try {
        if (isDown) {
          respond(exchange, 503, "down".getBytes(StandardCharsets.UTF_8));
        } else if (block.lookingAt() && Long.parseLong(block.group(1)) < oldestBlock) {
          respond(
              exchange,
              404,
              "{\"message\":\"failed to retrieve information from the ledger\"}"
                  .getBytes(StandardCharsets.UTF_8));
        } else if (path.equals("/v2/status") && lastRound > 0) {
          String status =
              new String(algod.getOrThrow(path), StandardCharsets.UTF_8)
                  .replaceFirst("(\"last-round\":) *[0-9]+", "$1 " + lastRound);
          respond(exchange, 200, status.getBytes(StandardCharsets.UTF_8));
        } else if (path.equals("/v2/transactions") && isCongested) {
          respond(
              exchange,
              400,
              "{\"message\":\"fee {0} below threshold 250\"}".getBytes(StandardCharsets.UTF_8));
        } else if (path.equals("/v2/transactions") && loses.test(Bytes.wrap(body))) {
          respond(exchange, 200, "{}".getBytes(StandardCharsets.UTF_8));
        } else if (path.contains("/simulate") && failsSimulation.test(Bytes.wrap(body))) {
          respond(exchange, 400, "{\"message\":\"it fails\"}".getBytes(StandardCharsets.UTF_8));
        } else if (exchange.getRequestMethod().equals("POST")) {
          respond(
              exchange,
              200,
              edits.apply(
                  path,
                  algod.post(path, exchange.getRequestHeaders().getFirst("content-type"), body)));
        } else {
          respond(exchange, 200, edits.apply(path, algod.getOrThrow(path)));
        }
      } catch (HttpStatusException e) {
        respond(exchange, e.status(), e.body().getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }
}
