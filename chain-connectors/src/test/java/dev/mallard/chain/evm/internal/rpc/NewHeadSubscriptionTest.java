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
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests new-head notifications over a WebSocket connection that fails and recovers. */
@Tag("G-2")
public final class NewHeadSubscriptionTest {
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
        HttpClient http = HttpClient.newHttpClient()) {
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
}
