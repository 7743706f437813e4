package dev.mallard.testnet.app;

import dev.mallard.cli.common.JsonOption;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.node.NodeLauncher;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.Burst;
import dev.mallard.testnet.scenarios.demo.message.MessageBurst;
import dev.mallard.text.Report;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mallard testnet burst}. */
@Command(
    name = "burst",
    description =
        "Send a burst of transfers from the first chain to the second, and measure how the bridge"
            + " keeps up. With Algorand, it sends messages in each direction in turn.")
final class BurstCommand extends DevCommand {
  private static final int TRANSFERS_MAX = 20_000;

  /**
   * The most messages in a burst. Algorand's Outbox refuses new messages while about 4,000 are
   * waiting for their receipts.
   */
  private static final int MESSAGES_MAX = 3_000;

  @Mixin private FolderOption folder = new FolderOption();

  @Option(
      names = "--transfers",
      paramLabel = "N",
      defaultValue = "2000",
      description = "Number of transfers (default: ${DEFAULT-VALUE}).")
  private int transfers;

  @Option(
      names = "--messages",
      paramLabel = "N",
      defaultValue = "500",
      description =
          "Number of messages in each direction, on a network with Algorand (default: ${DEFAULT-VALUE}).")
  private int messages;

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

    requireInRange("--messages", messages, 1, MESSAGES_MAX);
    LocalNetwork network = folder.network().requireContracts();
    if (network.state().hasAlgorand()) {
      return sendMessages(network);
    }
    require(!isGiven("--messages"), "--messages is for a network with Algorand: use --transfers");
    Burst.Result result = Burst.run(network, transfers, kind.shape(), json::printText);
    result.lines().forEach(json::printText);
    printJvmNotice(network);
    return json.render(Report.of(List.of(), result));
  }

  private void printJvmNotice(LocalNetwork network) throws IOException {
    List<String> names = network.state().nodes().stream().map(NetworkState.Node::name).toList();
    NodeLauncher.jvmNotice(names, network.folder()).ifPresent(json::printText);
  }

  private int sendMessages(LocalNetwork network) throws IOException {
    require(
        !isGiven("--transfers"),
        "a burst with Algorand sends messages: use --messages, not --transfers");
    require(!kind.isPentUp, "--pent-up is for networks of EVM chains: omit it with algorand");
    MessageBurst.Result result =
        MessageBurst.run(network, messages, kind.isBothWays, json::printText);
    result.directions().forEach(direction -> json.printText(direction.line()));
    printJvmNotice(network);
    return json.render(Report.of(List.of(), result));
  }
}
