package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.report.GatewayStatus;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard gateway status} command. */
@Command(
    name = "status",
    description = {
      "Verify the gateways and their links, and list unpaid and failed messages. Needs no key.",
      "Exits with 0 only if every pair of chains is linked."
    })
final class GatewayStatusCommand extends BaseCommand {

  @Option(
      names = "--app",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description = "Only the messages from or to this contract.")
  private @Nullable BridgeAddress app;

  @Option(
      names = "--account",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description = "Also show this account's credit for --app.")
  private @Nullable BridgeAddress account;

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description = "List the messages of the last N blocks (default: ${DEFAULT-VALUE}).")
  private long blocks = 100_000;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    require(blocks > 0, "--blocks " + blocks + " must be greater than 0");
    require(
        account == null || app != null,
        "--account needs --app: each application has its own credit");
    List<EvmDeployment> chains = new ArrayList<>();
    for (ChainFile file : bridge.chains()) {
      chains.add(EvmDeployment.uncheckedIn(openChains(), file));
    }
    GatewayStatus status =
        new GatewayStatus(
            Optional.ofNullable(app), Optional.ofNullable(account), blocks, json::printText);
    return json.render(status.read(chains));
  }
}
