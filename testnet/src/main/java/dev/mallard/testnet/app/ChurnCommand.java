package dev.mallard.testnet.app;

import dev.mallard.testnet.epochs.Churn;
import dev.mallard.testnet.localnet.LocalNetwork;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code mallard testnet churn}. */
@Command(
    name = "churn",
    description = {
      "Make validators of every chain leave and rejoin with a different stake, until stopped.",
      "That gives each chain an epoch every thirty seconds; each is a line, once all others know it."
    },
    mixinStandardHelpOptions = true)
final class ChurnCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private FolderOption folder = new FolderOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    try (Churn churn =
        new Churn(
            LocalNetwork.view(folder.folder()).requireContracts(),
            line -> {
              out.println(line);
              out.flush();
            })) {
      churn.run();
    }
    return Exit.OK;
  }
}
