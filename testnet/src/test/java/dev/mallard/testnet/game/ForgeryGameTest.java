package dev.mallard.testnet.game;

import dev.mallard.fixture.Seeds;
import dev.mallard.testnet.harness.NodelessNetwork;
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
 * {@code mallard recover} say. The games run on real contracts on two anvil chains, without bridge
 * nodes. The seed chooses whether a key or a council administers, and whether the defenders use
 * {@code recover run} or type the commands that {@code recover status} prints.
 *
 * <p>The {@link Forgers} hold 75 % of the source's stake. They may move between any two commands,
 * at most four times before time passes again, and renew their set for up to 35 days. The {@link
 * Defenders} take each step early, or as late as an hour before its deadline. {@link HonestNodes}
 * and a {@link Holder} use the bridge throughout. A seed fails unless all of this holds:
 *
 * <ul>
 *   <li>The forgers' gain in each token stays within the rate limit's bound, and the reverse
 *       stream's validator set never expires.
 *   <li>No pause of payouts ends while the forgers can deliver.
 *   <li>No command crashes, and each advised command succeeds. {@code recover status} never exits
 *       with 0 while the Inbox has diverged.
 *   <li>The watcher pauses on the first forged entry, and alerts three days before each deadline.
 *   <li>The recovery ends within 220 days, and the signers of a provable forgery are slashed.
 *   <li>No transfer of the holder is lost, all but the shortfall is redeemed, and {@code audit}
 *       passes with that shortfall acknowledged.
 * </ul>
 *
 * <p>The game uses the current contracts, two ERC-20 tokens and faultless RPCs. Its councils have a
 * delay of 10 s, and new bonds have no cap. It has no cooldown at the start, and never runs {@code
 * recover run --wait}, which {@code RecoverRunTest} and {@code RecoverCouncilTest} cover.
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
