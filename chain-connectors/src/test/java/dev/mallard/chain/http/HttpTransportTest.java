package dev.mallard.chain.http;

import static dev.mallard.fixture.Waiter.waitFor;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.ScriptedServer;
import dev.mallard.fixture.ScriptedServer.Exchange;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parts of the transport that the conformance suite cannot reach through a client. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class HttpTransportTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final int BYTES_MAX = 200;

  @AutoClose private final HttpTransport transport = HttpTransport.forRpcs(LONG);

  private HttpEndpoint endpoint(int port, Duration timeout) {
    return new HttpEndpoint(URI.create("http://127.0.0.1:" + port), transport, timeout, BYTES_MAX);
  }

  private HttpEndpoint endpoint(ScriptedServer server) {
    return endpoint(server.port(), LONG);
  }

  @Test
  void aConnectionIsReusedUntilTheServerEndsIt() throws IOException {
    try (ScriptedServer server =
        new ScriptedServer(request ->
            request.respond(
                200, "", "Connection: " + (request.number() == 3 ? "close" : "keep-alive")))) {
      for (int expected : new int[] {1, 1, 1, 2, 2}) {
        endpoint(server).post("", "text/plain", new byte[1]);
        assertEquals(expected, server.connections());
      }
    }
  }

  @Test
  void aResponseThatNoRequestAskedForIsNeverUsed() throws IOException {
    Semaphore isIdle = new Semaphore(0);
    try (ScriptedServer server =
        new ScriptedServer(request -> {
          request.respond(200, "to " + request.number());
          isIdle.acquire();
          request.respond(200, "unsolicited");
        })) {
      assertEquals("to 1", new String(endpoint(server).get("/"), US_ASCII));
      isIdle.release();
      waitFor("the connection is closed", () -> server.openConnections() == 0);
      assertEquals("to 2", new String(endpoint(server).get("/"), US_ASCII));
      isIdle.release();
    }
  }

  @Test
  void aConnectionIsNotReusedAfterAnUnknownInterimResponse() throws IOException {
    try (ScriptedServer server = new ScriptedServer(request -> request.respond(102, ""))) {
      assertThrows(HttpStatusException.class, () -> endpoint(server).getOrThrow("/"));
      waitFor("the connection is closed", () -> server.openConnections() == 0);
    }
  }

  @Test
  void aDroppedRequestIsRepeatedOnlyOnce() throws IOException {
    try (ScriptedServer server = new ScriptedServer(request -> request.socket().close())) {
      HttpEndpoint endpoint = endpoint(server);
      assertThrows(NoResponseException.class, () -> endpoint.post(new byte[1]));
      assertEquals(2, server.requests().size());
    }
  }

  @Test
  void aLongErrorPageKeepsItsStatus() throws IOException {
    try (ScriptedServer server =
        new ScriptedServer(request -> request.respond(403, "x".repeat(100_000)))) {
      HttpEndpoint endpoint = endpoint(server);
      assertEquals(
          403, assertThrows(HttpStatusException.class, () -> endpoint.getOrThrow("")).status());
    }
  }

  @Test
  void aRateLimitPausesLaterRequestsToo() throws IOException {
    try (ScriptedServer server =
        new ScriptedServer(request -> request.respond(503, "busy", "Retry-After: 3000"))) {
      HttpEndpoint endpoint = endpoint(server).throttled(LONG);
      assertThrows(HttpStatusException.class, () -> endpoint.get("/a"));
      HttpEndpoint derived = endpoint.withLimits(LONG, 1);
      assertThrows(Throttle.RateLimitedException.class, () -> derived.get("/b"));
      assertEquals(1, server.requests().size());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anInterruptOrClosingEndsARequestInFlight(boolean isInterrupted) throws Exception {
    try (ScriptedServer server = new ScriptedServer(Exchange::stall)) {
      FutureTask<byte[]> call = new FutureTask<>(() -> endpoint(server).get("/"));
      Thread caller = Thread.ofPlatform().start(call);
      waitFor("the request arrives", () -> server.requests().size() == 1);
      if (isInterrupted) {
        caller.interrupt();
      } else {
        transport.close();
      }
      Class<? extends IOException> expected =
          isInterrupted ? InterruptedIOException.class : NoResponseException.class;
      assertInstanceOf(expected, assertThrows(ExecutionException.class, call::get).getCause());
      waitFor("the connection is closed", () -> server.openConnections() == 0);
    }
  }

  @Test
  void aConnectionIsClosedAlthoughTheServerHasStoppedReading() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      HttpEndpoint endpoint = endpoint(server.getLocalPort(), Duration.ofSeconds(3));
      assertThrows(NoResponseException.class, () -> endpoint.post(new byte[16 << 20]));
      try (Socket accepted = server.accept()) {
        // Writing to a closed connection fails.
        waitFor("the connection is closed", () -> isReset(accepted));
      }
    }
  }

  private static boolean isReset(Socket socket) {
    try {
      socket.getOutputStream().write('H');
      return false;
    } catch (IOException reset) {
      return true;
    }
  }

  @Test
  void aWebSocketJoinsFragmentsRespondsToPingsAndLimitsMessages() throws IOException {
    try (ScriptedServer server =
            new ScriptedServer(request -> {
              request.acceptWebSocket();
              request.writeFrame(0x01, "frag");
              request.writeFrame(0x89, "ping");
              int pong = request.socket().getInputStream().read();
              request.writeFrame(0x80, "ments " + Integer.toHexString(pong));
              request.writeFrame(0x01, "x".repeat(120));
              request.writeFrame(0x00, "x".repeat(120));
              request.stall();
            });
        WebSocketConnection socket = endpoint(server).openWebSocket()) {
      assertEquals("fragments 8a", socket.receive(LONG));
      String message = assertThrows(IOException.class, () -> socket.receive(LONG)).getMessage();
      assertTrue(message.contains("longer than 200 bytes"), message);
    }
  }

  @Test
  void aWebSocketNeedsTheRightAcceptKey() throws IOException {
    try (ScriptedServer server =
        new ScriptedServer(request -> {
          request.write("HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n");
          request.stall();
        })) {
      assertThrows(NoResponseException.class, endpoint(server)::openWebSocket);
      waitFor("the connection is closed", () -> server.openConnections() == 0);
    }
  }
}
