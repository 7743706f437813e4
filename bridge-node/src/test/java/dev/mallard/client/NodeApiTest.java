package dev.mallard.client;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeApiTest {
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
