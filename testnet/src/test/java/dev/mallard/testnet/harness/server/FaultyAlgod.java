package dev.mallard.testnet.harness.server;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A loopback proxy for an algod, which mishandles one chosen transaction group. */
public final class FaultyAlgod implements AutoCloseable {
  /** The way in which the group is mishandled. Its sender always gets an error. */
  public enum Fault {
    /** The group never arrives. */
    LOST,
    /** The group runs. */
    UNANSWERED,
    /** The group runs just before the next one, as if it had waited in a pool. */
    DELAYED
  }

  private final HttpEndpoint algod;
  private final Fault fault;
  private final int faultyGroup;
  private final StubHttpServer server;
  private int groups;
  private byte[] previous = {};

  public FaultyAlgod(HttpEndpoint algod, Fault fault, int faultyGroup) throws IOException {
    this.algod = algod;
    this.fault = fault;
    this.faultyGroup = faultyGroup;
    this.server = StubHttpServer.start("/", this::handle);
  }

  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
  }

  public static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().toString();
    byte[] body = exchange.getRequestBody().readAllBytes();
    try {
      if (path.equals("/v2/transactions")) {
        onGroup(path, body);
      }
      respond(exchange, 200, body.length == 0 ? algod.getOrThrow(path) : algod.post(path, body));
    } catch (HttpStatusException e) {
      respond(exchange, e.status(), e.body().getBytes(StandardCharsets.UTF_8));
    }
  }

  private void onGroup(String path, byte[] group) throws IOException {
    groups++;
    if (groups == faultyGroup + 1 && fault == Fault.DELAYED) {
      algod.post(path, previous);
    }
    previous = group;
    if (groups == faultyGroup) {
      if (fault == Fault.UNANSWERED) {
        algod.post(path, group);
      }
      throw new HttpStatusException(503, "", "down");
    }
  }
}
