package dev.mallard.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class NodeApiTest {
  @Test
  @Timeout(60)
  void nodeThatStallsInTheBodyCountsAsUnreachable() throws IOException {
    StubHttpServer node =
        StubHttpServer.start(
            "/",
            exchange -> {
              exchange.sendResponseHeaders(200, 100);
              exchange.getResponseBody().write('{');
              exchange.getResponseBody().flush();
            });
    try (HttpClient http = NodeApi.newHttpClient()) {
      String url = node.url();
      assertEquals(Optional.empty(), new NodeApi(url, http).status());
    } finally {
      node.close();
    }
  }
}
