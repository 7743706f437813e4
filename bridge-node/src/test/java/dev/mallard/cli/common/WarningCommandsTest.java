package dev.mallard.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.node.DoctorCommand;
import dev.mallard.cli.node.StatusCommand;
import dev.mallard.config.ConfigFolder;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.ApiServer;
import dev.mallard.node.api.FakeNodeView;
import dev.mallard.operations.flow.guide.ChainGuide;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code doctor} and {@code status} show a ready node's warnings, and exit with 0. */
final class WarningCommandsTest {
  private final FakeNodeView view = new FakeNodeView();
  private final ApiServer server =
      new ApiServer(
          new NodeConfig.Api("127.0.0.1", 0, Optional.empty()),
          view,
          () -> "",
          ChainGuide.open(List.of()));
  private String config = "";

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    config = ConfigFolder.withApiPort(folder, server.start()).toString();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private static String run(Object command, String... arguments) {
    CommandRun run = CommandRun.of(command, arguments);
    assertEquals(0, run.exitCode(), run.out() + run.err());
    return run.out();
  }

  private static void assertHas(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> "no '" + part + "' in:\n" + text);
    }
  }

  private static boolean reportsHealthy(String text) {
    return text.lines().anyMatch("All checks passed."::equals);
  }

  @Test
  void doctorExplainsAnOverdueMessage() {
    assertTrue(reportsHealthy(run(new DoctorCommand(), "--config", config)));
    view.setOverdue(true);
    String text = run(new DoctorCommand(), "--config", config);
    assertFalse(reportsHealthy(text), text);
    assertHas(
        text,
        "Warning: overdue 1-2: a message has waited for 1 min: it waits for chain 2: http://secret",
        "What to do: contact the operators of chain 2",
        "To chain 2 the oldest message has waited for 1 min: it waits for chain 2.");

    JsonObject report = new JsonObject(run(new DoctorCommand(), "--config", config, "--json"));
    JsonObject node = report.getJsonArray("nodes").getJsonObject(0);
    assertTrue(report.getBoolean("ok"));
    assertTrue(node.getJsonArray("problems").isEmpty());
    assertEquals(
        "overdue 1-2", node.getJsonArray("warnings").getJsonObject(0).getString("component"));
  }

  @Test
  void doctorShowsEachEndpoint() {
    view.addFaultyEndpoint();
    String text = run(new DoctorCommand(), "--config", config);
    assertFalse(reportsHealthy(text), text);
    assertHas(
        text,
        "Warning: rpc http://127.0.0.1:8545: wrong_chain: it serves chain 9",
        "RPC http://127.0.0.1:8545 is in state healthy, and is in use.",
        "RPC http://127.0.0.1:8545 is in state wrong_chain.");
  }

  @Test
  void statusShowsTheWarningsOfOneNodeAndOfSeveral() {
    view.setOverdue(true);
    view.addFaultyEndpoint();
    String one = run(new StatusCommand(), "--config", config);
    assertFalse(reportsHealthy(one), one);
    assertHas(
        one,
        "READY, but a message is overdue",
        "OVERDUE: it waits for chain 2",
        "-> contact the operators of chain 2",
        "wrong_chain");
    assertHas(
        run(new StatusCommand(), "--config", config, "--config", config),
        "  warning: overdue 1-2: a message has waited",
        "  warning: rpc http://127.0.0.1:8545: wrong_chain");
  }
}
