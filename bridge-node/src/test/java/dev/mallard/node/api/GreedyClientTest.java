package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.NodeConfig;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.process.SmallHeap;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a REST server, running in a separate JVM with a small heap, against clients that send
 * requests as fast as possible and never read a response.
 */
@Tag("G-4")
@Tag("system")
final class GreedyClientTest {
  private static final int CONNECTIONS = 250;
  private static final int ROUNDS = 300;
  private static final int REQUESTS_AT_ONCE = 2_000;

  @SuppressWarnings("NullAway.Init")
  private Process server;

  private int port;

  @BeforeEach
  void start() throws IOException {
    server = SmallHeap.start(Server.class);
    port = new Scanner(server.getInputStream(), StandardCharsets.UTF_8).nextInt();
  }

  @AfterEach
  void stop() throws InterruptedException {
    server.destroy();
    server.waitFor();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET / HTTP/1.1\r\n\r\n",
        "GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n",
      })
  void theServerSurvivesPipelinedRequestsWithinItsMemoryLimit(String request) throws Exception {
    ByteBuffer bytes =
        ByteBuffer.wrap(request.repeat(REQUESTS_AT_ONCE).getBytes(StandardCharsets.ISO_8859_1));
    List<SocketChannel> greedy = new ArrayList<>();
    try {
      for (int i = 0; i < ROUNDS && server.isAlive(); i++) {
        if (greedy.size() < CONNECTIONS) {
          greedy.add(
              SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
          greedy.getLast().configureBlocking(false);
        }
        greedy.forEach(client -> push(client, bytes.duplicate()));
      }
      assertTrue(server.isAlive(), "the server has died");
      assertEquals("HTTP/1.1 200 OK", probeLiveness());
      int peakKib = SmallHeap.peakKib(server.pid());
      assertTrue(peakKib < SmallHeap.RESIDENT_KIB_MAX, peakKib + " KiB");
    } finally {
      for (SocketChannel client : greedy) {
        client.close();
      }
    }
  }

  private static void push(SocketChannel client, ByteBuffer bytes) {
    try {
      client.write(bytes);
    } catch (IOException closed) {
      // The server is allowed to close the connection.
    }
  }

  private String probeLiveness() throws IOException {
    try (Socket honest = new Socket(InetAddress.getLoopbackAddress(), port)) {
      honest.setSoTimeout(20_000);
      honest
          .getOutputStream()
          .write(
              "GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n"
                  .getBytes(StandardCharsets.ISO_8859_1));
      InputStream in = honest.getInputStream();
      return new String(in.readNBytes(15), StandardCharsets.ISO_8859_1);
    }
  }

  /**
   * A process that serves REST for a fake node with many metrics. It prints its port and runs until
   * it is killed.
   */
  static final class Server {
    private Server() {}

    public static void main(String[] arguments) throws Exception {
      String metrics = "mallard_something{label=\"value\"} 1\n".repeat(10_000);
      ApiServer rest =
          new ApiServer(
              new NodeConfig.Api("127.0.0.1", 0, Optional.empty()),
              new FakeNodeView(),
              () -> metrics,
              ChainGuide.open(List.of()));
      System.out.println(rest.start());
      new CountDownLatch(1).await();
    }
  }
}
