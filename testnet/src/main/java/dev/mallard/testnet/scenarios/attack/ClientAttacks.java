package dev.mallard.testnet.scenarios.attack;

import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.attack.Attack.Attacker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Attacks on the REST port. */
final class ClientAttacks {
  private static final String HOST = " HTTP/1.1\r\nHost: 127.0.0.1\r\n";
  private static final int PIPELINES = 250;
  private static final int REQUESTS_PER_WRITE = 256;

  /**
   * The number of pipelined requests that the attack sends on each connection. It is large so that
   * a node that buffered all requests would run out of heap.
   */
  private static final int REQUESTS_MAX = 20_000;

  private static final int SLOW_CLIENTS = 300;
  private static final int LISTENERS = 600;
  private static final Duration BYTE_INTERVAL = Duration.ofMillis(500);
  private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);
  private static final int REQUESTING_CLIENTS = 8;
  private static final Duration REQUEST_INTERVAL = Duration.ofMillis(5);

  private static final List<String> BAD_PATHS =
      List.of(
          "/v1/messages/%zz",
          "/v1/streams/%",
          "/v1/messages?limit=%zz",
          "/%00%ff",
          "//..//%2e%2e/",
          "/v1/messages/99999999999999999999-1-1");

  private ClientAttacks() {}

  static List<Attack> all() {
    return List.of(
        new Attack(
            "pipelines",
            Attacker.CLIENT,
            "sends thousands of requests on each connection and reads no response",
            ClientAttacks::pipeline),
        new Attack(
            "slow-requests",
            Attacker.CLIENT,
            "opens 300 connections and trickles incomplete requests",
            ClientAttacks::trickle),
        new Attack(
            "event-streams",
            Attacker.CLIENT,
            "opens 600 event streams and reads none",
            ClientAttacks::listen),
        new Attack(
            "bad-paths",
            Attacker.CLIENT,
            "requests malformed paths",
            context -> request(context, BAD_PATHS)),
        new Attack(
            "big-questions",
            Attacker.CLIENT,
            "requests the largest responses as fast as it can",
            attackContext ->
                request(
                    attackContext,
                    List.of("/v1/messages?limit=200", "/v1/deployment", "/metrics"))));
  }

  private static void pipeline(AttackContext context) {
    byte[] requests =
        ("GET /" + HOST + "\r\n").repeat(REQUESTS_PER_WRITE).getBytes(StandardCharsets.ISO_8859_1);
    for (NetworkState.Node node : context.targets()) {
      context.repeat(
          PIPELINES,
          RECONNECT_DELAY,
          number -> {
            try (LoopbackConnection connection =
                LoopbackConnection.open(context, number, node.restPort())) {
              for (int sent = 0; sent < REQUESTS_MAX; sent += REQUESTS_PER_WRITE) {
                connection.write(requests);
              }
              connection.awaitEnd();
            }
          });
    }
  }

  /**
   * Holds incomplete requests open from a single address. The node should still serve other
   * addresses.
   */
  private static void trickle(AttackContext context) {
    holdOpen(context, SLOW_CLIENTS, "GET /v1/status" + HOST + "X-Slow: ");
  }

  private static void listen(AttackContext context) {
    holdOpen(context, LISTENERS, "GET /v1/events" + HOST + "\r\n");
  }

  /** Opens connections that send the given prefix and then an occasional byte, and never read. */
  private static void holdOpen(AttackContext context, int connections, String prefix) {
    for (NetworkState.Node node : context.targets()) {
      context.repeat(
          connections,
          RECONNECT_DELAY,
          number -> {
            try (LoopbackConnection connection =
                LoopbackConnection.open(context, 0, node.restPort())) {
              connection.write(prefix);
              while (!context.isOver()) {
                connection.write("z");
                context.pause(BYTE_INTERVAL);
              }
            }
          });
    }
  }

  private static void request(AttackContext context, List<String> paths) {
    for (NetworkState.Node node : context.targets()) {
      context.repeat(
          REQUESTING_CLIENTS, REQUEST_INTERVAL, number -> request(context, node, number, paths));
    }
  }

  private static void request(
      AttackContext context, NetworkState.Node node, int number, List<String> paths)
      throws IOException {
    for (String path : paths) {
      try (LoopbackConnection connection =
          LoopbackConnection.open(context, number, node.restPort())) {
        connection.write("GET " + path + HOST + "Connection: close\r\n\r\n");
        connection.awaitEnd();
      }
      context.pause(REQUEST_INTERVAL);
    }
  }
}
