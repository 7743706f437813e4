package dev.mallard.testnet.scenarios.demo.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.testnet.scenarios.demo.evidence.Starvation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@link StarvationWatch}, which detects nodes that lack CPU time, on folders that imitate
 * those of {@code /proc}.
 */
final class StarvationWatchTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  @TempDir private Path process;
  @AutoClose private StarvationWatch watch;

  @BeforeEach
  void sampleOnce() throws IOException {
    watch = new StarvationWatch(Map.of("node", process, "ended", process.resolve("missing")));
    setWait(1, 60_000);
    setWait(2, 0);
    watch.sample(Duration.ZERO);
  }

  @Test
  void earlierWaitsAndShortOnesOfSeveralThreadsAreNoStarvation() throws IOException {
    setWait(1, 60_600);
    setWait(2, 600);
    setWait(3, 5_000);
    watch.sample(SECOND);

    assertEquals(Optional.empty(), watch.worst());
  }

  @Test
  void theLongestWaitIsKept() throws IOException {
    setWait(2, 950);
    watch.sample(SECOND);
    setWait(2, 1_870);
    watch.sample(SECOND);

    assertEquals(
        Optional.of(new Starvation("node", Duration.ofMillis(950), SECOND)), watch.worst());
  }

  @Test
  void aWaitNeverExceedsItsPeriod() throws IOException {
    setWait(2, 3_000);
    watch.sample(SECOND);

    assertEquals(Optional.of(new Starvation("node", SECOND, SECOND)), watch.worst());
  }

  private void setWait(int thread, long millis) throws IOException {
    Path folder = Files.createDirectories(process.resolve("task/" + thread));
    Files.writeString(folder.resolve("schedstat"), "7 " + millis * 1_000_000 + " 3\n");
  }
}
