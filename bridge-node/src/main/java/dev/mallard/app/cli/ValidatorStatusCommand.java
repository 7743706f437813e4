package dev.mallard.app.cli;

import dev.mallard.certify.SignatureSchemes;
import dev.mallard.client.NodeApi;
import dev.mallard.client.NodeFigures;
import dev.mallard.config.NodeConfig;
import dev.mallard.setup.ChainClient;
import dev.mallard.setup.ChainFile;
import dev.mallard.setup.EpochOutlook;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code mallard validator status}. */
@Command(
    name = "status",
    description = {
      "Show the validator set, its stakes and the changes pending for the next epoch.",
      "Says of the node whose configuration is here whether it may be stopped."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "Without node.toml it shows the chains of --chain or --dir, or those of the local network."
    })
final class ValidatorStatusCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConfigOptions config = new ConfigOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();

  ValidatorStatusCommand(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    List<ChainFile> chains = bridge.found();
    boolean isOwn =
        spec.commandLine().getParseResult().hasMatchedOption("--config")
            || (!bridge.isChosen() && Files.exists(config.file()));
    if (isOwn) {
      Optional<NodeConfig> node = config.read(environment, spec.commandLine().getErr());
      if (node.isEmpty()) {
        return ExitCode.CONFIG;
      }
      showOwn(node.get(), out);
    } else if (chains.isEmpty()) {
      throw new IOException(
          "there is neither a node.toml here nor the file of a chain: name one with --config or --chain,"
              + " or start a local network with `mallard testnet up`");
    } else {
      for (ChainFile chain : chains) {
        if (!chain.equals(chains.getFirst())) {
          out.println();
        }
        show(chain.rpc(), chain.registry(), Optional.empty(), out);
      }
    }
    out.flush();
    return ExitCode.OK;
  }

  private void showOwn(NodeConfig node, PrintWriter out) throws IOException {
    BridgeAddress key = node.identity().key().open(SignatureSchemes.fastest()).address();
    NodeConfig.Contracts chain = node.chain().requireContracts();
    ValidatorText text = show(chain.rpcUrls().getFirst(), chain.registry(), Optional.of(key), out);
    out.println();
    text.advice(key, held(node)).forEach(out::println);
  }

  private ValidatorText show(
      URI rpc, BridgeAddress registry, Optional<BridgeAddress> own, PrintWriter out)
      throws IOException {
    try (ChainClient chain = ChainClient.connect(rpc)) {
      ValidatorText text = new ValidatorText(EpochOutlook.read(registry, chain, own));
      text.lines().forEach(out::println);
      out.flush();
      text.warnings().forEach(spec.commandLine().getErr()::println);
      spec.commandLine().getErr().flush();
      return text;
    }
  }

  /** Bundles at the node that its chain has not executed; none if it doesn't run. */
  private static long held(NodeConfig node) throws IOException {
    try (HttpClient http = NodeApi.newHttpClient()) {
      List<NodeFigures.Destination> destinations =
          NodeApi.of(node.api(), http).figures().map(NodeFigures::destinations).orElse(List.of());
      return destinations.stream().mapToLong(d -> Math.max(0, d.held() - d.executed())).sum();
    }
  }
}
