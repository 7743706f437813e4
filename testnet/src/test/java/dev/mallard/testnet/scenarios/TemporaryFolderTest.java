package dev.mallard.testnet.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.fixture.Waiter;
import dev.mallard.testnet.app.MallardTestnet;
import dev.mallard.testnet.harness.node.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TemporaryFolderTest {
  @TempDir private Path temp;

  @Test
  void closingStopsTheWritersBeforeItRemovesTheFolder() throws IOException {
    List<Boolean> existed = new ArrayList<>();
    TemporaryFolder folder = new TemporaryFolder(temp, "run-");
    Path file = Files.writeString(folder.path().resolve("file"), "x");
    folder.beforeRemoval(() -> existed.add(Files.exists(file)));
    folder.close();
    assertEquals(List.of(true), existed);
    assertFalse(Files.exists(folder.path()));
  }

  @Test
  @Tag("system")
  void aTerminatedBenchmarkLeavesNoFolder() throws Exception {
    List<String> command = JavaCommand.shippedJvm(temp);
    command.addAll(
        List.of(MallardTestnet.class.getName(), "bench", "index", "--messages=10000000"));
    Process bench =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(temp.resolve("log").toFile())
            .start();
    try {
      Waiter.waitFor(
          "the first index",
          Duration.ofMinutes(2),
          () -> folders().stream().anyMatch(folder -> Files.exists(folder.resolve("small"))));
      bench.destroy();
      Waiter.waitFor("the exit", Duration.ofMinutes(2), () -> !bench.isAlive());
      assertEquals(List.of(), folders());
    } finally {
      bench.destroyForcibly();
    }
  }

  private List<Path> folders() throws IOException {
    try (Stream<Path> files = Files.list(temp)) {
      return files.filter(file -> file.toString().contains("mallard-index-")).toList();
    }
  }
}
