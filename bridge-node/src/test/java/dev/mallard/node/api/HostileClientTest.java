package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.EventLimits;
import dev.mallard.node.api.http.SingleRequestConnection;
import dev.mallard.node.api.query.IndexReads;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.net.LogLines;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

@Tag("G-4")
final class HostileClientTest {
  private static final String HOST = "Host: 127.0.0.1\r\n";

  /** Starts a server with limits low enough for a test to reach quickly. */
  private static RestFixture startWithLowLimits() throws IOException {
    return new RestFixture(
        new ApiLimits(
            8 * SingleRequestConnection.BYTES,
            1,
            2_048,
            8_192,
            20,
            40,
            16,
            4,
            2,
            new EventLimits(4, 5, 1, 1, 20, 4)),
        "127.0.0.1",
        Optional.empty());
  }

  private static int status(String response) {
    return Integer.parseInt(response.substring(9, 12));
  }

  private static String body(String response) {
    return response.substring(response.indexOf("\r\n\r\n") + 4);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/../../etc/passwd",
        "/v1/../../etc/passwd",
        "/v1/messages/../../../etc/passwd",
        "/..%2f..%2fetc/passwd",
        "/v1/messages/..%2f..%2fetc%2fpasswd",
        "/nonsense",
        "/v1",
        "/v1/messages/1-2-3/x",
        "//",
        "/%2e%2e/"
      })
  void pathTraversalAndUnknownPathsAreRefused(String target) throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      String response =
          rest.raw("GET " + target + " HTTP/1.1\r\n" + HOST + "Connection: close\r\n\r\n");
      assertTrue(status(response) == 404 || status(response) == 400, response);
      assertFalse(new JsonObject(body(response)).getString("remedy").isBlank(), response);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "DELETE", "PATCH", "OPTIONS", "TRACE", "BREW"})
  void methodsOtherThanGetAndHeadAreRefused(String method) throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      String response =
          rest.raw(method + " /v1/status HTTP/1.1\r\n" + HOST + "Connection: close\r\n\r\n");
      assertEquals(405, status(response), response);
      assertTrue(
          response.toLowerCase(java.util.Locale.ROOT).contains("allow: get, head"), response);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 5\r\n\r\nhello",
        "Transfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n0\r\n\r\n",
        "Content-Length: 99999999999\r\n\r\n"
      })
  void requestBodiesAreRefused(String rest) throws Exception {
    try (RestFixture server = startWithLowLimits()) {
      String response = server.raw("GET /v1/status HTTP/1.1\r\n" + HOST + rest);
      assertEquals(413, status(response), response);
    }
  }

  @Test
  void hugeUrlsAndHeadersAreRefused() throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      String url =
          rest.raw("GET /v1/messages/" + "1".repeat(5_000) + " HTTP/1.1\r\n" + HOST + "\r\n");
      assertEquals(414, status(url), url);
      String header =
          rest.raw("GET /v1/status HTTP/1.1\r\n" + HOST + "X: " + "y".repeat(20_000) + "\r\n\r\n");
      assertEquals(431, status(header), header);
      assertTrue(header.contains("application/problem+json"), header);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hello\r\n\r\n",
        "GET /v1/status\r\n\r\n",
        "GET / HTTP/9.9\r\n\r\n",
        "\u0016\u0003\u0001\u0002\r\n\r\n"
      })
  void malformedHttpIsRefusedOrDisconnected(String bytes) throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      String response = rest.raw(bytes);
      assertTrue(response.isEmpty() || status(response) >= 400, response);
      assertEquals(200, rest.get("/health/live").statusCode(), "the server keeps running");
    }
  }

  @Test
  void aClientThatTricklesBytesIsDisconnected() throws Exception {
    try (RestFixture rest = startWithLowLimits();
        Socket slow = rest.connect()) {
      byte[] start =
          ("GET /v1/status HTTP/1.1\r\n" + HOST + "X: ").getBytes(StandardCharsets.ISO_8859_1);
      slow.getOutputStream().write(start);
      slow.setSoTimeout(100);
      assertTrue(isClosedWithin(slow, 100), "still open after 10 s of trickling");
    }
  }

  /**
   * Writes one byte every 100 ms, and returns whether the server closes the connection within
   * {@code bytes} writes.
   */
  private static boolean isClosedWithin(Socket slow, int bytes) {
    for (int i = 0; i < bytes; i++) {
      try {
        slow.getOutputStream().write('y');
        if (slow.getInputStream().read() < 0) {
          return true;
        }
      } catch (java.net.SocketTimeoutException stillOpen) {
        Thread.onSpinWait();
      } catch (IOException reset) {
        return true;
      }
    }
    return false;
  }

  @Test
  void slowConnectionsDoNotLockOutOtherClients() throws Exception {
    try (RestFixture rest = new RestFixture()) {
      List<Socket> slow = new ArrayList<>();
      try (Socket otherClient = new Socket()) {
        otherClient.bind(new InetSocketAddress("127.0.0.2", 0));
        otherClient.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), rest.port()));
        for (int i = 0; i < 300; i++) {
          slow.add(rest.connect());
          write(slow.getLast(), "GET /v1/status HTTP/1.1\r\nX: ");
        }
        assertEquals(200, rest.get("/v1/status").statusCode());
        write(otherClient, "GET /v1/status HTTP/1.1\r\n" + HOST + "\r\n");
        assertEquals(
            'H',
            otherClient.getInputStream().read(),
            "another client's older connection is not evicted");
      } finally {
        for (Socket socket : slow) {
          socket.close();
        }
      }
    }
  }

  private static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  @Test
  void aConnectionServesOnlyOneRequest() throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      String request = "GET /health/live HTTP/1.1\r\n" + HOST + "\r\n";
      String responses = rest.raw(request.repeat(100));
      assertEquals(200, status(responses), responses);
      assertEquals("{\"live\":true}", body(responses), "only one response is sent");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        Connection: Upgrade\r
        Upgrade: websocket\r
        Sec-WebSocket-Version: 13\r
        Sec-WebSocket-Key: eA==\r
        """,
        "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk\r\n",
        "Expect: 100-continue\r\n"
      })
  void upgradeAndExpectHeadersAreIgnored(String headers) throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      String response = rest.raw("GET /health/live HTTP/1.1\r\n" + HOST + headers + "\r\n");
      assertEquals(200, status(response), response);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/messages/%zz",
        "/v1/messages/%",
        "/v1/streams/%f",
        "/%zz",
        "/v1/messages?state=%zz",
        "/v1/messages?%zz=1",
        "/v1/messages/%ff%fe",
        "/v1/messages/%0d%0aERROR",
        "/v1/messages?limit=%0a",
        "*",
        "http://[::1",
        "/v1/status?" + "a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1&a=1"
      })
  void aMalformedUrlIsAClientErrorAndIsNotLogged(String target) throws Exception {
    try (RestFixture rest = startWithLowLimits();
        LogLines log = new LogLines(Logger.ROOT_LOGGER_NAME)) {
      String response = rest.raw("GET " + target + " HTTP/1.1\r\n" + HOST + "\r\n");
      assertTrue(status(response) == 400 || status(response) == 404, response);
      assertEquals(List.of(), log.written());
    }
  }

  @Test
  void aClientDisconnectIsNotLogged() throws Exception {
    try (RestFixture rest = startWithLowLimits();
        LogLines log = new LogLines(Logger.ROOT_LOGGER_NAME)) {
      for (String start : List.of("", "GET", "GET / HTTP/1.1\r\n", "GET / HTTP/1.1\r\n\r\n")) {
        try (Socket socket = rest.connect()) {
          write(socket, start);
        }
        assertEquals(200, rest.get("/health/live").statusCode());
      }
      assertEquals(List.of(), log.written());
    }
  }

  @Test
  void aRateLimitedClientGetsRetryAfter() throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      Optional<HttpResponse<String>> refused = Optional.empty();
      for (int i = 0; i < 2_000 && refused.isEmpty(); i++) {
        HttpResponse<String> response = rest.get("/v1/streams");
        refused = Optional.of(response).filter(r -> r.statusCode() == 429);
      }
      assertEquals("1", refused.orElseThrow().headers().firstValue("Retry-After").orElseThrow());
      assertEquals(200, rest.get("/health/live").statusCode(), "probes are not limited");
    }
  }

  @Test
  void slowReadsAreBoundedAndDoNotBlockTheEventLoop() throws Exception {
    CountDownLatch latch = new CountDownLatch(1);
    // The memory limit is high enough that no connection is evicted. The HTTP client would repeat
    // an evicted connection's request, which would change the number of reads.
    ApiLimits fourReads =
        new ApiLimits(8 << 20, 30, 2_048, 8_192, 200, 400, 16, 4, 2, EventLimits.defaults());
    try (RestFixture rest = new RestFixture(fourReads, "127.0.0.1", Optional.empty());
        ExecutorService clients = Executors.newFixedThreadPool(6)) {
      rest.view().index().add(FakeNodeView.OUT, 1, MessageStage.SENT, Optional.empty());
      rest.view().index().holdReads(latch);
      List<Future<Integer>> responses = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        responses.add(clients.submit(() -> rest.get("/v1/messages").statusCode()));
      }
      long deadline = System.nanoTime() + 10_000_000_000L;
      while (responses.stream().filter(Future::isDone).count() < 2
          && System.nanoTime() - deadline < 0) {
        assertEquals(200, rest.get("/health/live").statusCode(), "the event loop is free");
      }
      latch.countDown();
      List<Integer> statuses = new ArrayList<>();
      for (Future<Integer> response : responses) {
        statuses.add(response.get());
      }
      statuses.sort(null);
      assertEquals(List.of(200, 200, 200, 200, 503, 503), statuses);
    }
  }

  /**
   * The server runs only one read of the message index at a time for each client, so one IP address
   * cannot occupy both of the server's reader threads.
   */
  @Test
  @Tag("G-4")
  void slowReadsOfOneClientDoNotHoldUpAnother() throws Exception {
    CountDownLatch latch = new CountDownLatch(1);
    try (RestFixture rest = new RestFixture();
        Socket otherClient = new Socket()) {
      rest.view().index().add(FakeNodeView.OUT, 1, MessageStage.SENT, Optional.empty());
      rest.view().index().holdSearches(latch);
      List<Socket> greedy = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        greedy.add(rest.connect());
        sendGet(greedy.getLast(), "/v1/messages?state=sent");
      }
      // Once the single-threaded server has served this request, it has received the ten searches.
      assertEquals(200, rest.get("/v1/status").statusCode());
      otherClient.bind(new InetSocketAddress("127.0.0.2", 0));
      otherClient.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), rest.port()));
      otherClient.setSoTimeout(20_000);
      sendGet(otherClient, "/v1/messages/1-2-1");
      assertEquals("HTTP/1.1 200 OK", firstLine(otherClient));
      latch.countDown();
      for (Socket socket : greedy) {
        assertEquals("HTTP/1.1 200 OK", firstLine(socket), "queued reads complete");
        socket.close();
      }
    } finally {
      latch.countDown();
    }
  }

  @Test
  @Tag("G-4")
  void slowReadsOfOneClientUseOnlyAFractionOfOneCore() throws Exception {
    try (RestFixture rest = new RestFixture();
        ExecutorService clients = Executors.newFixedThreadPool(10)) {
      rest.view().index().slowSearches(10);
      long began = System.nanoTime();
      List<Future<Integer>> responses = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        responses.add(clients.submit(() -> rest.get("/v1/messages?state=sent").statusCode()));
      }
      for (Future<Integer> response : responses) {
        assertEquals(200, response.get());
      }
      long millis = (System.nanoTime() - began) / 1_000_000;
      assertTrue(millis >= 9 * 10 * (1 + IndexReads.PAUSE_FACTOR), () -> millis + " ms");
    }
  }

  private static void sendGet(Socket socket, String path) throws IOException {
    socket
        .getOutputStream()
        .write(
            ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                .getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String firstLine(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes(15), StandardCharsets.ISO_8859_1);
  }

  @Test
  void responsesCannotBeUsedByOtherOrigins() throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      HttpResponse<String> response = rest.get("/v1/status", "Origin", "https://evil.example");
      assertEquals(Optional.empty(), response.headers().firstValue("Access-Control-Allow-Origin"));
      assertEquals(
          "nosniff", response.headers().firstValue("X-Content-Type-Options").orElseThrow());
      assertTrue(
          response
              .headers()
              .firstValue("Content-Security-Policy")
              .orElseThrow()
              .startsWith("default-src 'none'"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: evil.example\r\n",
        "Host: 127.0.0.1.evil.example\r\n",
        "Host: 10.0.0.1:80\r\n",
        "",
        "Host: \r\n"
      })
  void aLoopbackServerRefusesOtherHostNames(String host) throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      String response =
          rest.raw("GET /v1/status HTTP/1.1\r\n" + host + "Connection: close\r\n\r\n");
      assertTrue(status(response) == 421 || status(response) == 400, response);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost", "LOCALHOST:1", "127.0.0.1:99", "[::1]:80"})
  void loopbackNamesAreServed(String host) throws Exception {
    try (RestFixture rest = startWithLowLimits()) {
      String response =
          rest.raw("GET /v1/status HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n");
      assertEquals(200, status(response), response);
    }
  }
}
