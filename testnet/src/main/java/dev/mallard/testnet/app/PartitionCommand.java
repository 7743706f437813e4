package dev.mallard.testnet.app;

import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NodeCut;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mallard testnet partition}. */
@Command(
    name = "partition",
    description = {
      "Partition a running node from all its peers.",
      "Its connections end and new ones fail; its chain and REST stay reachable."
    },
    mixinStandardHelpOptions = true)
final class PartitionCommand implements Callable<Integer> {
  private static final int SECONDS_MAX = 86_400;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private FolderOption folder = new FolderOption();

  @Parameters(
      paramLabel = "NODE",
      description = "Its name, as `./mallard testnet status` shows it.")
  private String node = "";

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "0",
      description = "Heal it by itself after so long (default: when `testnet heal` says so).")
  private int seconds;

  @Override
  public Integer call() throws IOException {
    Range.check(spec.commandLine(), "--seconds", seconds, 0, SECONDS_MAX);
    NodeCut cut = NodeCut.of(LocalNetwork.view(folder.folder()), node);
    PrintWriter out = spec.commandLine().getOut();
    String end = "Heal it:  ./mallard testnet heal " + node + folder.flag();
    if (seconds == 0) {
      cut.begin();
      out.println(node + " is cut off from its peers.");
      out.println(end);
    } else {
      cut.begin(Duration.ofSeconds(seconds));
      out.println(node + " is cut off from its peers for " + seconds + " s.");
      out.println("Earlier:  " + end.substring("Heal it:  ".length()));
    }
    out.flush();
    return Exit.OK;
  }
}
