package dev.mallard.testnet.app;

import dev.mallard.cli.common.ExitCode;
import dev.mallard.testnet.scenarios.epochs.Churn;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code mallard testnet churn}. */
@Command(
    name = "churn",
    description = {
      "Make validators of every chain leave and rejoin with a different stake, until stopped.",
      "Each chain starts a new epoch every 30 seconds. Prints a line per epoch once all other"
          + " chains have adopted it."
    })
final class ChurnCommand extends DevCommand {
  @Mixin private FolderOption folder = new FolderOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (Churn churn = new Churn(folder.network().requireContracts(), out()::println)) {
      churn.run();
    }
    return ExitCode.OK;
  }
}
