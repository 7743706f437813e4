package dev.mallard.testnet.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
final class ScenarioRunnerTest {
  private final PrintWriter silent = new PrintWriter(Writer.nullWriter());
  private final List<NetworkState.Running> processes = new ArrayList<>();

  @TempDir private Path temp;

  @Test
  void aRoundStopsItsChainsAndRemovesItsFolder() throws IOException {
    int chains = measure(network -> network.state().sides().size());

    assertEquals(2, chains);
    assertStopped();
    assertFalse(Files.exists(folder().root()));
  }

  @Test
  void aFailedRoundStopsItsChainsAndKeepsItsLogs() {
    IOException failure =
        assertThrows(
            IOException.class,
            () ->
                measure(_ -> {
                  throw new IOException("stalled");
                }));

    assertStopped();
    assertTrue(Files.isDirectory(folder().logs()));
    assertTrue(String.valueOf(failure.getMessage()).contains(folder().logs().toString()));
  }

  private int measure(Parallel.Task<LocalNetwork, Integer> round) throws IOException {
    return new ScenarioRunner(silent, silent, false)
        .measure(
            folder(),
            onCreated -> NetworkStarter.startChains(NetworkPlan.of(folder(), "1/1"), onCreated),
            network -> {
              processes.addAll(network.state().processes());
              return round.apply(network);
            });
  }

  private NetworkFolder folder() {
    return new NetworkFolder(temp.resolve("network"));
  }

  private void assertStopped() {
    assertEquals(2, processes.size());
    assertTrue(processes.stream().allMatch(process -> process.attach().isEmpty()));
  }
}
