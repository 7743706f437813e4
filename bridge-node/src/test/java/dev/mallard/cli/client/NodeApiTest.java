package dev.mallard.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeApiTest {
  @Test
  void theReasonForNotBeingReadyIsOneLine() throws IOException {
    try (var node =
        StubHttpServer.start(
            "/health/ready",
            exchange -> {
              try (exchange) {
                exchange.sendResponseHeaders(503, 0);
                exchange
                    .getResponseBody()
                    .write("{\"detail\": \"a\\nb\"}".getBytes(StandardCharsets.UTF_8));
              }
            })) {
      assertEquals("a?b", new NodeApi("http://127.0.0.1:" + node.port()).notReadyReason());
    }
  }

  @ParameterizedTest
  @CsvSource({"301, give the final URL", "502, its proxy", "504, its proxy"})
  void aProxysResponseIsExplained(int status, String explanation) throws IOException {
    try (var proxy =
        StubHttpServer.start(
            "/bridge/v1/status",
            exchange -> {
              exchange.getResponseHeaders().add("Location", "/elsewhere");
              exchange.sendResponseHeaders(status, -1);
              exchange.close();
            })) {
      NodeApi node = NodeApi.remote(URI.create("http://127.0.0.1:" + proxy.port() + "/bridge/"));
      String error = assertThrows(IOException.class, () -> node.read("/v1/status")).getMessage();
      assertTrue(error.contains(explanation), error);
    }
  }
}
