package dev.mallard.testnet.app;

import dev.mallard.config.NodeConfig;
import dev.mallard.testnet.bench.scale.ScaleBench;
import dev.mallard.testnet.bench.scale.ScaleReport;
import dev.mallard.testnet.bench.scale.ScaleSettings;
import dev.mallard.testnet.bench.scale.ScaleText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code mallard bench scale}. */
@Command(
    name = "scale",
    description = {
      "Run a large network of full bridge nodes on loopback, over scripted chains, and measure"
          + " start-up, latency, control messages and CPU: fault-free, with 1/3 silent, and with a"
          + " backlog.",
      "One node runs alone with the shipped JVM options. Exits with 1 if it exceeds its memory"
          + " limit, or if a correct peer hits a rate limit."
    })
final class ScaleCommand extends DevCommand {
  private static final int VALIDATORS_MIN = 4;
  private static final int VALIDATORS_MAX = 1_000;
  private static final int BUNDLES_MAX = 10_000;
  private static final int BLOCK_MILLIS_MIN = 20;
  private static final int BLOCK_MILLIS_MAX = 20_000;
  private static final int BLOCK_MILLIS_DEFAULT = 1_000;
  private static final int BLOCK_MILLIS_PER_VALIDATOR = 40;
  private static final int BACKLOG_MIB_TOTAL = 256;
  private static final int BUNDLES_DEFAULT = 30;
  private static final int BUNDLES_DEFAULT_LARGE = 16;
  private static final int BACKLOG_MIB_MAX = 128;

  @Option(
      names = "--validators",
      paramLabel = "N",
      defaultValue = "4",
      description = "Validators of each chain, 4 to 1000 (default: ${DEFAULT-VALUE}).")
  private int validators;

  @Option(
      names = "--remotes",
      paramLabel = "N",
      defaultValue = "1",
      description = "Chains connected to the first one, 1 to 31 (default: ${DEFAULT-VALUE}).")
  private int remotes;

  @Option(
      names = "--bundles",
      paramLabel = "N",
      description =
          "Bundles to send, one per block, in the fault-free phase and again with 1/3 silent"
              + " (default: 30, or 16 with blocks slower than 1 s).")
  private @Nullable Integer bundles;

  @Option(
      names = "--block-millis",
      paramLabel = "N",
      description =
          "Block interval (default: 40 per validator, and at least 1000). Above 1000, the"
              + " nodes' ticks and timeouts grow with it.")
  private @Nullable Integer blockMillis;

  @Option(
      names = "--backlog",
      paramLabel = "MIB",
      description =
          "Backlog per stream in MiB, sent at once in full bundles (default: 256 / nodes, at least"
              + " 1).")
  private @Nullable Integer backlogMiB;

  @Option(names = "--json", paramLabel = "FILE", description = "Write the results as JSON.")
  private @Nullable Path json;

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkWritable("--json", json);
    int size = requireInRange("--validators", validators, VALIDATORS_MIN, VALIDATORS_MAX);
    int millis =
        blockMillis == null
            ? Math.max(BLOCK_MILLIS_DEFAULT, BLOCK_MILLIS_PER_VALIDATOR * size)
            : requireInRange("--block-millis", blockMillis, BLOCK_MILLIS_MIN, BLOCK_MILLIS_MAX);
    int defaultBundles = millis > BLOCK_MILLIS_DEFAULT ? BUNDLES_DEFAULT_LARGE : BUNDLES_DEFAULT;
    ScaleSettings settings =
        new ScaleSettings(
            size,
            requireInRange("--remotes", remotes, 1, NodeConfig.REMOTES_MAX),
            bundles == null ? defaultBundles : requireInRange("--bundles", bundles, 1, BUNDLES_MAX),
            millis,
            backlogMiB == null
                ? Math.max(1, BACKLOG_MIB_TOTAL / (size * (remotes + 1)))
                : requireInRange("--backlog", backlogMiB, 1, BACKLOG_MIB_MAX));

    ScaleReport report = ScaleBench.run(settings, out());
    out().print(ScaleText.of(report));
    out().flush();
    if (json != null) {
      Files.writeString(json, report.json());
    }
    return exitCode(report.passes());
  }
}
