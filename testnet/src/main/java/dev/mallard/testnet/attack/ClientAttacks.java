package dev.mallard.testnet.attack;

import dev.mallard.testnet.attack.Attack.Attacker;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Attacks on the REST port. */
final class ClientAttacks {
  private static final String HOST = " HTTP/1.1\r\nHost: 127.0.0.1\r\n";
  private static final int PIPELINES = 250;
  private static final int REQUESTS_AT_ONCE = 256;

  /**
   * The number of requests for each connection. Across all connections, that is enough to fill a
   * node's heap ten times over.
   */
  private static final int REQUESTS_MAX = 20_000;

  private static final int SLOW_CLIENTS = 300;
  private static final int LISTENERS = 600;
  private static final Duration BETWEEN_BYTES = Duration.ofMillis(500);
  private static final Duration BEFORE_RETURN = Duration.ofSeconds(1);
  private static final int ASKING = 8;
  private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(5);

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
            "sends thousands of requests on each connection and reads no answer",
            ClientAttacks::pipeline),
        new Attack(
            "slow-requests",
            Attacker.CLIENT,
            "opens 300 connections and sends a byte now and then",
            ClientAttacks::trickle),
        new Attack(
            "event-streams",
            Attacker.CLIENT,
            "wants to hear of every change 600 times over, and reads nothing",
            ClientAttacks::listen),
        new Attack(
            "bad-paths",
            Attacker.CLIENT,
            "asks for paths that can't be",
            scene -> ask(scene, BAD_PATHS)),
        new Attack(
            "big-questions",
            Attacker.CLIENT,
            "asks for the longest answers as fast as it can",
            scene -> ask(scene, List.of("/v1/messages?limit=200", "/v1/deployment", "/metrics"))));
  }

  private static void pipeline(Scene scene) {
    byte[] requests =
        ("GET /" + HOST + "\r\n").repeat(REQUESTS_AT_ONCE).getBytes(StandardCharsets.ISO_8859_1);
    for (NetworkState.Node node : scene.marks()) {
      scene.repeat(
          PIPELINES,
          BEFORE_RETURN,
          number -> {
            try (LoopbackLine line = LoopbackLine.open(scene, number, node.restPort())) {
              for (int sent = 0; sent < REQUESTS_MAX; sent += REQUESTS_AT_ONCE) {
                line.write(requests);
              }
              line.awaitEnd();
            }
          });
    }
  }

  /**
   * Holds incomplete requests open from a single address. The node should still serve other
   * addresses.
   */
  private static void trickle(Scene scene) {
    hold(scene, SLOW_CLIENTS, "GET /v1/status" + HOST + "X-Slow: ");
  }

  private static void listen(Scene scene) {
    hold(scene, LISTENERS, "GET /v1/events" + HOST + "\r\n");
  }

  /** Opens connections that send the given prefix and then an occasional byte, and never read. */
  private static void hold(Scene scene, int connections, String start) {
    for (NetworkState.Node node : scene.marks()) {
      scene.repeat(
          connections,
          BEFORE_RETURN,
          number -> {
            try (LoopbackLine line = LoopbackLine.open(scene, 0, node.restPort())) {
              line.write(start);
              while (!scene.isOver()) {
                line.write("z");
                scene.pause(BETWEEN_BYTES);
              }
            }
          });
    }
  }

  private static void ask(Scene scene, List<String> paths) {
    for (NetworkState.Node node : scene.marks()) {
      scene.repeat(ASKING, BETWEEN_QUESTIONS, number -> ask(scene, node, number, paths));
    }
  }

  private static void ask(Scene scene, NetworkState.Node node, int number, List<String> paths)
      throws IOException {
    for (String path : paths) {
      try (LoopbackLine line = LoopbackLine.open(scene, number, node.restPort())) {
        line.write("GET " + path + HOST + "Connection: close\r\n\r\n");
        line.awaitEnd();
      }
      scene.pause(BETWEEN_QUESTIONS);
    }
  }
}
