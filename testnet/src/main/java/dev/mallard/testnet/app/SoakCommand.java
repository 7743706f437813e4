package dev.mallard.testnet.app;

import dev.mallard.testnet.bench.soak.Soak;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code mallard bench soak}. */
@Command(
    name = "soak",
    description = {
      "Send a million messages between two development chains, through eight node processes with the shipped JVM options, with an outage.",
      "Exits with 1 unless every message arrives exactly once, memory is flat, disk is bounded, and nodes restart as fast as after the first 10,000 messages."
    })
final class SoakCommand extends DevCommand {
  private static final int MESSAGES_MAX = 10_000_000;
  private static final int RETENTION_MAX = 10_000_000;

  @Option(
      names = "--messages",
      paramLabel = "N",
      defaultValue = "1000000",
      description =
          "Messages to send, 20000 to 10000000. A short run shows growth without judging it (default: ${DEFAULT-VALUE}).")
  private int messages;

  @Option(
      names = "--retention-bundles",
      paramLabel = "N",
      defaultValue = "1000",
      description =
          "The nodes' delivery.retention-bundles. A node's default of 10000 takes 640,000 messages to fill (default: ${DEFAULT-VALUE}).")
  private int retention;

  @Option(names = "--json", paramLabel = "FILE", description = "Write the results as JSON.")
  private @Nullable Path json;

  @Option(
      names = "--samples",
      paramLabel = "FILE",
      description =
          "Write the raw samples as CSV during the run (default: samples.csv beside the logs, which only a failed run keeps).")
  private @Nullable Path samples;

  @Override
  public Integer call() throws IOException {
    requireInRange("--messages", messages, 2 * Soak.FIRST_MESSAGES, MESSAGES_MAX);
    requireInRange("--retention-bundles", retention, 0, RETENTION_MAX);
    checkWritable("--json", json);
    checkWritable("--samples", samples);
    NetworkPlan plan = Soak.plan(retention);
    Path csv = samples != null ? samples : plan.folder().logs().resolve("samples.csv");
    ScenarioRunner runner = runner();
    Report report =
        runner.play(
            plan,
            JavaCommand.INSTALLED,
            /* isKept= */ false,
            (network, view) -> Soak.run(network, messages, retention, csv, view));
    return exitCode(runner.finish(report, json));
  }
}
