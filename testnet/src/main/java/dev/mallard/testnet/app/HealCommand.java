package dev.mallard.testnet.app;

import dev.mallard.cli.common.ExitCode;
import dev.mallard.testnet.harness.NodePartitioner;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code mallard testnet heal}. */
@Command(name = "heal", description = "Undo `testnet partition`, and wait until the node is ready.")
final class HealCommand extends DevCommand {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Mixin private FolderOption folder = new FolderOption();

  @Parameters(paramLabel = "NODE", description = "Name of the partitioned node.")
  private String node = "";

  @Override
  public Integer call() throws IOException {
    NodePartitioner partition = NodePartitioner.of(folder.network(), node);
    partition.heal();
    if (partition.awaitReady(TIMEOUT)) {
      return done(node + " is reconnected to its peers.");
    }
    String status = "./mallard testnet status" + folder.flag();
    println(node + " is no longer partitioned, but is not ready; see " + status);
    return ExitCode.FAILED;
  }
}
