package dev.mallard.testnet.app;

import dev.mallard.testnet.harness.NodePartitioner;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code mallard testnet partition}. */
@Command(
    name = "partition",
    description = {
      "Partition a running node from all its peers.",
      "Its peer connections are closed and new ones fail; its chain and REST API stay reachable."
    })
final class PartitionCommand extends DevCommand {
  private static final int SECONDS_MAX = 86_400;

  @Mixin private FolderOption folder = new FolderOption();

  @Parameters(
      paramLabel = "NODE",
      description = "Node name, as `./mallard testnet status` shows it.")
  private String node = "";

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "End the partition automatically after N seconds (default: only on `testnet heal`).")
  private int seconds;

  @Override
  public Integer call() throws IOException {
    requireInRange("--seconds", seconds, 0, SECONDS_MAX);
    NodePartitioner partition = NodePartitioner.of(folder.network(), node);
    String heal = "./mallard testnet heal " + node + folder.flag();
    if (seconds == 0) {
      partition.begin();
      return done(node + " is partitioned from its peers.", "Heal it:  " + heal);
    }
    partition.begin(Duration.ofSeconds(seconds));
    return done(
        node + " is partitioned from its peers for " + seconds + " s.",
        "Heal it earlier:  " + heal);
  }
}
