package dev.mallard.testnet.commands.watch;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import dev.mallard.watcher.evidence.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs {@code mallard watch} on the folder that a release wrote through {@link WatcherSample} or
 * {@link RouteWatcherSample}. All chains are unreachable, so all that the watcher reports comes
 * from the folder.
 */
final class ReleasedWatcherTest {
  /**
   * The released watcher's files whose values the current watcher must preserve. Stored alerts are
   * left out because they change, and are checked through the webhook instead.
   */
  private final Map<Path, JsonNode> stored = new HashMap<>();

  @TempDir private Path temp;

  @ParameterizedTest
  @ValueSource(strings = {"f25eae4b4/watcher", "5c1ed1e79/watcher", "5c1ed1e79/route-watcher"})
  void theProofTheEvidenceAndTheQueuedNotificationsSurviveAnUpgrade(String sample)
      throws IOException {
    Path fixture = fixture(sample);
    JsonNode queue = read(fixture.resolve("data/alerts.json")).required("queue");
    assertFalse(queue.isEmpty());
    Map<String, JsonNode> posted = new ConcurrentHashMap<>();

    try (StubHttpServer rpc = WatcherSample.unavailableServer();
        StubHttpServer webhook =
            StubHttpServer.responding(body -> {
              JsonNode notification = JsonMapper.shared().readTree(body);
              posted.put(notification.required("id").asString(), notification);
              return "{}";
            });
        WatcherProcess watcher =
            WatcherSample.start(copy(fixture, rpc), "--webhook=" + webhook.url(), "--grace=1")) {
      for (JsonNode queued : queue) {
        String id = queued.required("id").asString();
        WatcherSample.await(watcher, () -> posted.containsKey(id));
        assertEquals(queued.requiredAt("/alert/detail"), posted.get(id).path("detail"));
        assertEquals(queued.required("time"), posted.get(id).path("time"));
      }
      // Once this alert appears, the watcher has rewritten the forged stream's files and replaced
      // the stream's stored alerts.
      WatcherSample.await(
          watcher,
          () ->
              watcher
                  .status()
                  .path("alerts")
                  .valueStream()
                  .anyMatch(alert ->
                      alert.path("kind").asString().equals("no_quorum")
                          && alert.path("chain").asString().equals("31452")));
      assertContains(watcher.alert("forgery").orElseThrow(), "entries up to 2");
      assertTrue(watcher.alert("forged_payouts").isPresent(), watcher.status()::toString);
    }

    stored.forEach((file, released) -> assertKept(file.toString(), released, read(file)));
  }

  @Test
  void aDismissedProofStaysDismissed() throws IOException {
    DataFolder data = new DataFolder(fixture("5c1ed1e79/route-watcher/data"));
    try (Stream<Path> files = Files.list(data.root())) {
      assertEquals(
          2, files.filter(file -> file.getFileName().toString().startsWith("evidence-")).count());
    }
    assertEquals(1, data.evidence(RouteWatcherSample.FORGED).size());
  }

  private static Path fixture(String name) {
    return Checkout.find("bridge-node/src/test/fixtures/" + name).orElseThrow();
  }

  /** Copies the fixture. The watcher keeps its state by RPC URL, so every file gets the stub's. */
  private Path copy(Path fixture, StubHttpServer rpc) throws IOException {
    try (Stream<Path> all = Files.walk(fixture)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        Path copy = temp.resolve(fixture.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.writeString(
            copy, Files.readString(file).replaceAll("http://127\\.0\\.0\\.1:\\d+", rpc.url()));
        if (copy.toString().endsWith(".json") && !copy.endsWith("alerts.json")) {
          stored.put(copy, read(copy));
        }
      }
    }
    return temp;
  }

  private static JsonNode read(Path file) {
    return JsonMapper.shared().readTree(file);
  }

  /** Asserts that every released value is still there. Objects may have gained fields. */
  private static void assertKept(String path, JsonNode released, JsonNode current) {
    if (released.isObject()) {
      released.forEachEntry(
          (name, value) -> assertKept(path + "/" + name, value, current.path(name)));
    } else if (path.endsWith("/inboxes") || path.contains("connections.json")) {
      assertEquals(unordered(released), unordered(current), path);
    } else if (released.isArray()) {
      for (int i = 0; i < released.size(); i++) {
        assertKept(path + "/" + i, released.get(i), current.path(i));
      }
    } else {
      assertEquals(released, current, path);
    }
  }

  private static Object unordered(JsonNode node) {
    return node.isArray()
        ? node.valueStream().map(ReleasedWatcherTest::unordered).collect(Collectors.toSet())
        : node;
  }
}
