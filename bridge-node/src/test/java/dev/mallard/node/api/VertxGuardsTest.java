package dev.mallard.node.api;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.http.ApiLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the server overrides the default behaviour of Vert.x Web where that is unsafe or
 * unbounded.
 */
@Tag("G-4")
final class VertxGuardsTest {
  private static final String HOST = " HTTP/1.1\r\nHost: localhost\r\n";

  @TempDir private Path folder = Path.of("");

  @Test
  void pathNormalizationCannotBypassTheToken() throws Exception {
    Path token = Files.writeString(folder.resolve("token"), "0123456789abcdef0123456789abcdef");
    var config = new NodeConfig.Api("127.0.0.1", 0, Optional.of(token), true, List.of(), List.of());
    try (RestFixture rest = new RestFixture(ApiLimits.defaults(), config)) {
      for (String path :
          List.of(
              "/v1/messages/../status",
              "/v1/messages/%2e%2e/peers",
              "/v1/messages/..%2fstatus",
              "/v1/messages/../../metrics",
              "/v1/messages//../streams",
              "/v1/messages/1-2-3/../../streams/1-2",
              "/health/live/../../metrics",
              "/health/live#/../../metrics",
              "/#/../metrics",
              "/v1/status/",
              "http://localhost/v1/status")) {
        String response = rest.raw("GET " + path + HOST + "\r\n");
        assertTrue(response.matches("(?s)HTTP/1.1 40[014] .*"), path + ": " + response);
      }
      assertEquals(200, rest.get("/v1/%6dessages").statusCode());
    }
  }

  @Test
  void anUnreadableRequestGetsAProblemDocument() throws Exception {
    try (RestFixture rest = new RestFixture()) {
      List<String> requests = new ArrayList<>(List.of("GET / HTTP/9.9\r\n\r\n", "hello\r\n\r\n"));
      for (String host :
          List.of("%", "a%4", "%zz", "\u00ff", "[", "[::1", "a:b", "a:99999", "1.")) {
        requests.add("GET /v1/status HTTP/1.1\r\nHost: " + host + "\r\n\r\n");
      }
      for (String request : requests) {
        String response = rest.raw(request);
        assertTrue(response.matches("(?s)HTTP/1.1 (400|421) .*\"remedy\".*"), request + response);
      }
    }
  }

  @Test
  void keepAliveIsNeverOffered() throws Exception {
    try (RestFixture rest = new RestFixture()) {
      for (String version : List.of("1.0", "1.1")) {
        String response =
            rest.raw(
                    "GET /health/live HTTP/"
                        + version
                        + "\r\nHost: localhost\r\nConnection: keep-alive\r\n\r\n")
                .toLowerCase(Locale.ROOT);
        assertTrue(response.endsWith("{\"live\":true}"), response);
        assertFalse(response.contains("keep-alive"), response);
        assertTrue(response.startsWith("http/1.0") || response.contains("connection: close"));
      }
    }
  }

  @Test
  void anExcludedMediaTypeIsNotServed() throws Exception {
    try (RestFixture rest = new RestFixture()) {
      assertEquals(406, rest.get("/v1/peers", "Accept", "application/json;q=0, */*").statusCode());
    }
  }

  @Test
  void aHandlerExceptionReturnsAnInternalError() throws Exception {
    Supplier<String> broken =
        () -> {
          throw new IllegalArgumentException("a secret");
        };
    try (ApiServer server = server(broken);
        Socket client = scrape(server.start())) {
      String response = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(response.startsWith("HTTP/1.1 500"), response);
      assertTrue(response.contains("urn:mallard:problem:internal"), response);
      assertFalse(response.contains("a secret"), response);
    }
  }

  @Test
  void connectionsWaitInTheKernelWhileTheServerIsBusy() throws Exception {
    CompletableFuture<String> busy = new CompletableFuture<>();
    CompletableFuture<String> metrics = new CompletableFuture<>();
    Supplier<String> slow =
        () -> {
          busy.complete("");
          return metrics.join();
        };
    List<Socket> clients = new ArrayList<>();
    try (ApiServer server = server(slow)) {
      try {
        int port = server.start();
        clients.add(scrape(port));
        busy.get(20, TimeUnit.SECONDS);
        for (int i = 0; i < 50; i++) {
          clients.add(scrape(port));
        }
        waitFor(
            "50 connections wait in the backlog, as no other thread accepts them",
            () -> backlog(port) >= 50);
      } finally {
        metrics.complete("");
      }
      for (Socket client : clients) {
        try (client) {
          assertEquals('H', client.getInputStream().read());
        }
      }
    }
  }

  private static ApiServer server(Supplier<String> metrics) {
    var config = new NodeConfig.Api("127.0.0.1", 0, Optional.empty());
    return new ApiServer(config, new FakeNodeView(), metrics, new FakeGuide());
  }

  private static Socket scrape(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(20_000);
    socket
        .getOutputStream()
        .write(("GET /metrics" + HOST + "\r\n").getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  /**
   * Returns the number of connections that wait to be accepted on a port. Linux reports that number
   * in {@code /proc/net/tcp} as the receive queue of the listening socket, whose state code is 0A.
   */
  private static int backlog(int port) throws IOException {
    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        String[] fields = line.strip().split(" +", -1);
        if (fields[1].endsWith(String.format(Locale.ROOT, ":%04X", port))
            && fields[3].equals("0A")) {
          return Integer.parseInt(fields[4].substring(fields[4].indexOf(':') + 1), 16);
        }
      }
    }
    return 0;
  }
}
