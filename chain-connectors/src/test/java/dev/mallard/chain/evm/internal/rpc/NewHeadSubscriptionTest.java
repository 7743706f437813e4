package dev.mallard.chain.evm.internal.rpc;

import static dev.mallard.fixture.Waiter.waitFor;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.TcpRelay;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.http.HttpTransport;
import dev.mallard.stake.Hash32;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests new-head notifications over a WebSocket connection that fails and recovers. */
@Tag("G-2")
public final class NewHeadSubscriptionTest {
  private static final int SOCKET_TIMEOUT_MILLIS = 20_000;

  /** The first byte of an unfragmented WebSocket text frame. */
  private static final int TEXT_FRAME = 0x81;

  public static EvmOptions withWebSocket(EvmOptions options, int port) {
    return new EvmOptions(
        options.chain(),
        options.rpcUrls(),
        Optional.of(URI.create("ws://127.0.0.1:" + port)),
        options.outbox(),
        options.inbox(),
        options.registry(),
        Optional.empty(),
        options.deploymentBlock(),
        options.headAgeMax(),
        options.limits(),
        options.fees());
  }

  /**
   * Mines blocks until a new-head notification arrives, because the subscription may take a moment
   * to start.
   */
  private static void awaitNotification(Anvil anvil, Semaphore notifications) throws Exception {
    notifications.drainPermits();
    waitFor(
        "a new-head notification",
        Duration.ofSeconds(10),
        () -> {
          anvil.mine(1);
          return notifications.tryAcquire(100, TimeUnit.MILLISECONDS);
        });
  }

  @Test
  void notificationsResumeAfterTheConnectionIsClosed(@TempDir Path folder) throws Exception {
    try (Anvil anvil = Anvil.start(folder, 7001);
        TcpRelay relay = new TcpRelay(anvil.port())) {
      EvmOptions options = new TestBridge(anvil).options(List.of(anvil.url()));
      try (ChainConnector chain = TestBridge.connector(withWebSocket(options, relay.port()))) {
        Semaphore notifications = new Semaphore(0);
        chain.onHeadHint(notifications::release);
        awaitNotification(anvil, notifications);
        relay.closeConnections();
        awaitNotification(anvil, notifications);
        relay.refuse(true);
        relay.closeConnections();
        int before = relay.connections();
        waitFor("further attempts", Duration.ofSeconds(10), () -> relay.connections() > before + 2);
        assertEquals(anvil.blockNumber(), chain.heads().latest().ref().number());
        relay.refuse(false);
        awaitNotification(anvil, notifications);
      }
    }
  }

  @Test
  void subscribesOnceAnOfflineChainStarts(@TempDir Path folder) throws Exception {
    try (Anvil anvil = Anvil.start(folder, 7001)) {
      EvmOptions options = new TestBridge(anvil).options(List.of(anvil.url()));
      anvil.stop();
      try (ChainConnector chain = TestBridge.connector(withWebSocket(options, anvil.port()))) {
        Semaphore notifications = new Semaphore(0);
        chain.onHeadHint(notifications::release);
        anvil.restart();
        awaitNotification(anvil, notifications);
        assertTrue(chain.heads().latest().ref().number() > 0);
      }
    }
  }

  @Test
  void silentConnectionIsReplaced(@TempDir Path folder) throws Exception {
    try (Anvil anvil = Anvil.start(folder, 7001);
        TcpRelay relay = new TcpRelay(anvil.port())) {
      EvmOptions options = new TestBridge(anvil).options(List.of(anvil.url()));
      try (ChainConnector chain = TestBridge.connector(withWebSocket(options, relay.port()))) {
        Semaphore notifications = new Semaphore(0);
        chain.onHeadHint(notifications::release);
        awaitNotification(anvil, notifications);
        relay.mute(true);
        int before = relay.connections();
        waitFor("a new connection", Duration.ofSeconds(15), () -> relay.connections() > before);
        relay.mute(false);
        awaitNotification(anvil, notifications);
      }
    }
  }

  @Test
  void quietChainKeepsItsConnection(@TempDir Path folder) throws Exception {
    try (Anvil anvil = Anvil.start(folder, 7001);
        TcpRelay relay = new TcpRelay(anvil.port())) {
      EvmOptions options = new TestBridge(anvil).options(List.of(anvil.url()));
      try (ChainConnector chain = TestBridge.connector(withWebSocket(options, relay.port()))) {
        Semaphore notifications = new Semaphore(0);
        chain.onHeadHint(notifications::release);
        awaitNotification(anvil, notifications);
        notifications.drainPermits();
        boolean isNotified = notifications.tryAcquire(4, TimeUnit.SECONDS);
        assertEquals(false, isNotified, "nothing happened on the chain");
        assertEquals(1, relay.connections());
      }
    }
  }

  @Test
  void credentialsInTheUrlAreSent() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        HttpTransport http = HttpTransport.forRpcs(RpcLimits.DEFAULT.connectTimeout())) {
      URI url = URI.create("ws://ann:s%40cret@127.0.0.1:" + server.getLocalPort());
      NewHeadSubscription notifications =
          new NewHeadSubscription(url, http, RpcLimits.DEFAULT, block -> {});
      notifications.start();
      try (Socket connection = server.accept()) {
        BufferedReader request =
            new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
        List<String> header = new ArrayList<>();
        for (String line = request.readLine(); !line.isEmpty(); line = request.readLine()) {
          header.add(line.toLowerCase(Locale.ROOT));
        }
        assertTrue(header.contains("authorization: basic yw5uonnay3jlda=="), header::toString);
      } finally {
        notifications.close();
      }
    }
  }

  @Test
  void refusedSubscriptionIsRetriedOnANewConnection() throws Exception {
    List<Optional<Hash32>> heads = new CopyOnWriteArrayList<>();
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        HttpTransport http = HttpTransport.forRpcs(RpcLimits.DEFAULT.connectTimeout());
        NewHeadSubscription subscription =
            new NewHeadSubscription(
                URI.create("ws://127.0.0.1:" + server.getLocalPort()),
                http,
                RpcLimits.DEFAULT,
                heads::add)) {
      server.setSoTimeout(SOCKET_TIMEOUT_MILLIS);
      subscription.start();
      try (Socket refused = server.accept()) {
        awaitRequest(refused);
        sendText(refused, "{\"id\":1,\"error\":{\"code\":-32005,\"message\":\"rate limit\"}}");
        try (Socket accepted = server.accept()) {
          awaitRequest(accepted);
          sendText(accepted, "{\"id\":1,\"result\":\"0x1\"}");
          sendText(
              accepted, "{\"params\":{\"result\":{\"hash\":\"" + Hash32.ZERO.toHex() + "\"}}}");
          waitFor("a new-head notification", () -> !heads.isEmpty());
          assertEquals(List.of(Optional.of(Hash32.ZERO)), heads);
        }
      }
    }
  }

  /** Completes the WebSocket handshake (RFC 6455), and waits for the client's first frame. */
  private static void awaitRequest(Socket connection) throws Exception {
    connection.setSoTimeout(SOCKET_TIMEOUT_MILLIS);
    BufferedReader request =
        new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
    String key = "";
    for (String line = request.readLine(); !line.isEmpty(); line = request.readLine()) {
      if (line.toLowerCase(Locale.ROOT).startsWith("sec-websocket-key:")) {
        key = line.substring(line.indexOf(':') + 1).strip();
      }
    }
    byte[] digest =
        MessageDigest.getInstance("SHA-1")
            .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(US_ASCII));
    String response =
        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Accept: "
            + Base64.getEncoder().encodeToString(digest)
            + "\r\n\r\n";
    connection.getOutputStream().write(response.getBytes(US_ASCII));
    assertEquals(TEXT_FRAME, connection.getInputStream().read());
  }

  /** Sends a text frame of at most 125 ASCII characters. */
  private static void sendText(Socket connection, String text) throws IOException {
    OutputStream out = connection.getOutputStream();
    out.write(TEXT_FRAME);
    out.write(text.length());
    out.write(text.getBytes(US_ASCII));
  }
}
