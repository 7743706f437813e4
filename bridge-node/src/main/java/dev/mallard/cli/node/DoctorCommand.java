package dev.mallard.cli.node;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.NodeOptions;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code mallard doctor} command, which diagnoses running nodes and suggests fixes. */
@Command(
    name = "doctor",
    description = {
      "Diagnose a running node and suggest fixes.",
      "Exits with 1 if it is not ready."
    })
public final class DoctorCommand extends BaseCommand {
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    warnOfUnused("here: doctor queries only nodes", "--chain");
    Map<String, NodeApi> clients = nodes.nodes(bridge.folder());
    if (clients.isEmpty()) {
      throw new IOException(
          "there is no node.toml here: name it with --config, or start a local network with"
              + " `mallard testnet up`");
    }
    return json.render(NodeDoctor.read(clients, json.isChosen(), json::printText));
  }
}
