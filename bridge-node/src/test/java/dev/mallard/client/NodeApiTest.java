package dev.mallard.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class NodeApiTest {
  @Test
  @Timeout(60)
  void nodeThatStallsInTheBodyCountsAsUnreachable() throws IOException {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 100);
          exchange.getResponseBody().write('{');
          exchange.getResponseBody().flush();
        });
    node.start();
    try (HttpClient http = NodeApi.newHttpClient()) {
      String url = "http://127.0.0.1:" + node.getAddress().getPort();
      assertEquals(Optional.empty(), new NodeApi(url, http).status());
    } finally {
      node.stop(0);
    }
  }
}
