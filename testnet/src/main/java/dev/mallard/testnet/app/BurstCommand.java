package dev.mallard.testnet.app;

import dev.mallard.app.cli.JsonOption;
import dev.mallard.testnet.demo.Burst;
import dev.mallard.testnet.localnet.LocalNetwork;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code mallard testnet burst}. */
@Command(
    name = "burst",
    description =
        "Send a burst of transfers from the first chain to the second, and measure how the bridge"
            + " keeps up.",
    mixinStandardHelpOptions = true)
final class BurstCommand implements Callable<Integer> {
  private static final int TRANSFERS_MAX = 20_000;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private FolderOption folder = new FolderOption();

  @Option(
      names = "--transfers",
      paramLabel = "N",
      defaultValue = "2000",
      description = "How many (default: ${DEFAULT-VALUE}).")
  private int transfers;

  @ArgGroup private Kind kind = new Kind();
  @Mixin private JsonOption json = new JsonOption();

  /** How they go, if not simply one after the other. */
  private static final class Kind {
    @Option(
        names = "--pent-up",
        description = "Halts the second chain until all are sent: what it can execute in a second.")
    private boolean isPentUp;

    @Option(names = "--both-ways", description = "Sends as many back at the same time.")
    private boolean isBothWays;

    Burst.Shape shape() {
      return isPentUp
          ? Burst.Shape.PENT_UP
          : isBothWays ? Burst.Shape.BOTH_WAYS : Burst.Shape.ONE_WAY;
    }
  }

  @Override
  public Integer call() throws IOException {
    Range.check(spec.commandLine(), "--transfers", transfers, 1, TRANSFERS_MAX);
    PrintWriter out = json.text();
    LocalNetwork network = LocalNetwork.view(folder.folder()).requireContracts();
    Burst.Result result =
        Burst.run(
            network,
            transfers,
            kind.shape(),
            line -> {
              out.println(line);
              out.flush();
            });
    result.lines().forEach(out::println);
    json.print(JsonMapper.shared().<JsonNode>valueToTree(result));
    return Exit.OK;
  }
}
