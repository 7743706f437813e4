package dev.mallard.testnet.robustness;

import static org.junit.jupiter.api.Assertions.assertAll;

import dev.mallard.fixture.Seeds;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs seeded {@link Scenario}s, several at a time. A seed fixes the faults and the client's random
 * choices, but not the timing. These system properties begin with {@code mallard.robustness.}:
 *
 * <ul>
 *   <li>{@code parallel} (3) is the number of seeds that run at once.
 *   <li>{@code etcd} is the absolute path of an etcd to use in place of the demos' etcd 3.6.
 *   <li>{@code processes=true} runs the nodes as processes, and stops them with {@code kill -9}. By
 *       default they share the test's JVM, and lose their journal and peers before they stop.
 *   <li>{@code timeoutSeconds} (180) limits each wait.
 * </ul>
 */
@Tag("system")
@Tag("daily")
@Tag("alone")
final class MirrorRobustnessTest {

  private static final int PARALLEL = Integer.getInteger("mallard.robustness.parallel", 3);
  private static final String ETCD = System.getProperty("mallard.robustness.etcd", "");

  private final Tally tally = new Tally();

  @Test
  void copySurvivesFaultsAndEqualsThePrimaryWhenPromoted(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temp) throws Exception {
    Path etcd = ETCD.isEmpty() ? Cluster.builtEtcd() : Path.of(ETCD).toAbsolutePath();
    List<Future<?>> runs = new ArrayList<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(PARALLEL)) {
      for (long seed : Seeds.range(1, 3).toArray()) {
        runs.add(
            pool.submit(() -> {
              run(seed, etcd, new NetworkFolder(temp.resolve("seed-" + seed)));
              return null;
            }));
      }
    }
    System.out.println(tally);
    assertAll(runs.stream().map(run -> run::get));
  }

  private void run(long seed, Path etcd, NetworkFolder folder) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Plan plan = Plan.of(seed, random);
    StringBuilder story = new StringBuilder(plan + "\n");
    long begin = System.nanoTime();
    Consumer<String> steps =
        step ->
            story.append(
                String.format(
                    Locale.ROOT, "%7.1f s  %s%n", (System.nanoTime() - begin) / 1e9, step));
    try (Cluster primary = new Cluster(folder, etcd, 1, Cluster.AMPLE_QUOTA_BYTES);
        Cluster copy = new Cluster(folder, etcd, 2, FaultInjector.COPY_QUOTA_BYTES)) {
      try {
        Cluster.launch(primary, copy, plan.protection());
        try (Scenario scenario = new Scenario(plan, primary, copy, random, tally, steps)) {
          scenario.run();
        }
      } catch (IOException | RuntimeException | AssertionError e) {
        tally.count("seeds failed");
        steps.accept(e.toString());
        Path status = folder.log("status");
        String report = "seed " + seed + " FAILED: " + story + "See " + status;
        System.out.println(report);
        Files.writeString(status, primary.diagnosis() + copy.diagnosis());
        throw new AssertionError(report, e);
      }
    }
    NetworkFolder.deleteTree(folder.root());
    tally.count("seeds passed");
    steps.accept("done");
    System.out.print("seed " + seed + " passed: " + story);
  }
}
