package dev.mallard.testnet.app;

import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.testnet.demo.Burst;
import dev.mallard.testnet.localnet.LocalNetwork;
import java.io.IOException;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mallard testnet burst}. */
@Command(
    name = "burst",
    description =
        "Send a burst of transfers from the first chain to the second, and measure how the bridge"
            + " keeps up.")
final class BurstCommand extends DevCommand {
  private static final int TRANSFERS_MAX = 20_000;

  @Mixin private FolderOption folder = new FolderOption();

  @Option(
      names = "--transfers",
      paramLabel = "N",
      defaultValue = "2000",
      description = "Number of transfers (default: ${DEFAULT-VALUE}).")
  private int transfers;

  @ArgGroup private Kind kind = new Kind();
  @Mixin private JsonOption json = new JsonOption();

  /**
   * The mutually exclusive options that select the traffic pattern. The default is a one-way burst.
   */
  private static final class Kind {
    @Option(
        names = "--pent-up",
        description =
            "Halt the second chain until all transfers are sent, to measure its peak execution"
                + " rate.")
    private boolean isPentUp;

    @Option(
        names = "--both-ways",
        description = "Send the same number in the opposite direction at the same time.")
    private boolean isBothWays;

    Burst.Shape shape() {
      return isPentUp
          ? Burst.Shape.PENT_UP
          : isBothWays ? Burst.Shape.BOTH_WAYS : Burst.Shape.ONE_WAY;
    }
  }

  @Override
  public Integer call() throws IOException {
    requireInRange("--transfers", transfers, 1, TRANSFERS_MAX);

    LocalNetwork network = folder.network().requireContracts();
    Burst.Result result = Burst.run(network, transfers, kind.shape(), json::printText);
    result.lines().forEach(json::printText);
    json.print(result);
    return ExitCode.OK;
  }
}
