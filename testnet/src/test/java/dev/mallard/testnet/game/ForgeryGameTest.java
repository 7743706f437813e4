package dev.mallard.testnet.game;

import dev.mallard.fixture.Seeds;
import dev.mallard.testnet.localnet.NodelessNetwork;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays seeded games in which forgers keep acting, and the defenders do only what the watcher and
 * {@code mallard recover} say.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ForgeryGameTest {
  private final Map<String, Integer> counts = new TreeMap<>();
  @AutoClose private NodelessNetwork chains;
  @AutoClose private GameNetwork network;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    chains = GameNetwork.startChains(temp);
    network = new GameNetwork(chains, temp);
  }

  @AfterAll
  void printCounts() {
    counts.forEach((kind, count) -> System.out.println(count + "\t" + kind));
  }

  static LongStream seeds() {
    return Seeds.range(7, 2);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void aForgeryEndsSafely(long seed, @TempDir Path folder) throws Exception {
    network.reset();
    Trace trace = new Trace(network, counts);
    try (Game game = new Game(network, seed, folder, trace)) {
      try {
        game.play();
      } catch (Exception | AssertionError failure) {
        String report =
            String.join(
                "\n",
                "seed " + seed + ": " + failure.getMessage(),
                trace.toString(),
                game.describe(),
                "Repeat it with: .ci/test ForgeryGameTest -Dmallard.seeds=1 -Dmallard.seed="
                    + seed);
        // A long run shows each failure at once.
        System.out.println(report);
        throw new AssertionError(report, failure);
      }
    }
    System.out.println(seeds().count() == 1 ? trace : "seed " + seed + " has passed");
  }
}
