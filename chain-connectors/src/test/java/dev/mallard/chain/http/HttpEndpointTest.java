package dev.mallard.chain.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.fixture.StubHttpServer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class HttpEndpointTest {
  @Test
  void userInfoBecomesBasicAuthentication() throws Exception {
    List<String> seen = new CopyOnWriteArrayList<>();
    StubHttpServer server =
        StubHttpServer.start(
            "/",
            exchange -> {
              seen.add(
                  exchange.getRequestURI()
                      + " "
                      + exchange.getRequestHeaders().getFirst("authorization"));
              exchange.sendResponseHeaders(200, -1);
              exchange.close();
            });
    try {
      HttpEndpoint node =
          new HttpEndpoint(
              URI.create("http://ann:s%40cret@127.0.0.1:" + server.port() + "/v3"),
              Duration.ofSeconds(5),
              1 << 16);
      node.post(new byte[] {'{', '}'});
      node.get("/commit?height=1");
      assertEquals(
          List.of("/v3 Basic YW5uOnNAY3JldA==", "/v3/commit?height=1 Basic YW5uOnNAY3JldA=="),
          seen);
    } finally {
      server.close();
    }
  }

  @Test
  void aPathIsInsertedBeforeTheQueryOfTheUrl() throws Exception {
    List<String> seen = new CopyOnWriteArrayList<>();
    StubHttpServer server =
        StubHttpServer.start(
            "/",
            exchange -> {
              seen.add(exchange.getRequestURI().toString());
              exchange.sendResponseHeaders(200, -1);
              exchange.close();
            });
    try {
      HttpEndpoint node =
          new HttpEndpoint(
              URI.create("http://127.0.0.1:" + server.port() + "/rpc/?key=a%26b"),
              Duration.ofSeconds(5),
              1 << 16);
      node.post(new byte[] {'{', '}'});
      node.post("/range", new byte[] {'{', '}'});
      node.get("/commit?height=1");
      assertEquals(
          List.of("/rpc/?key=a%26b", "/rpc/range?key=a%26b", "/rpc/commit?height=1&key=a%26b"),
          seen);
    } finally {
      server.close();
    }
  }
}
