package dev.mallard.cli.node;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.NodeOptions;
import dev.mallard.operations.family.chain.ChainDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard status}: shows a bridge's message counts and node health. */
@Command(
    name = "status",
    description = {"Show message counts and node health.", "Exits with 1 if a node is not ready."})
public final class StatusCommand extends BaseCommand {
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    List<ChainDescriptor> chains = bridge.findDescriptors();
    Map<String, NodeApi> apis = nodes.nodes(bridge.folder());
    if (chains.size() < 2 && apis.isEmpty()) {
      throw new IOException(
          "found no node.toml here, and fewer than two chain files: name them with"
              + " --config or --chain, or start a local network with `mallard testnet up`");
    }
    return json.render(
        BridgeStatus.read(openChains(), chains, apis, json.isChosen(), json::printText));
  }
}
