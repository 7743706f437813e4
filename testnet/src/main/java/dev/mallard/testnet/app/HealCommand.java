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
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mallard testnet heal}. */
@Command(
    name = "heal",
    description = "Undo `testnet partition`, and wait until the node is ready.",
    mixinStandardHelpOptions = true)
final class HealCommand implements Callable<Integer> {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private FolderOption folder = new FolderOption();

  @Parameters(paramLabel = "NODE", description = "Its name.")
  private String node = "";

  @Override
  public Integer call() throws IOException {
    NodeCut cut = NodeCut.of(LocalNetwork.view(folder.folder()), node);
    cut.heal();
    boolean isReady = cut.awaitReady(PATIENCE);
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        isReady
            ? node + " is back among its peers."
            : node
                + " may talk to its peers again, but is not ready; see ./mallard testnet status"
                + folder.flag());
    out.flush();
    return isReady ? Exit.OK : Exit.FAILED;
  }
}
