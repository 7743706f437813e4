package dev.mallard.app.cli;

import dev.mallard.certify.SignatureSchemes;
import dev.mallard.client.NodeApi;
import dev.mallard.client.NodeFigures;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.validator.EpochOutlook;
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.BridgeAddress;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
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
    footer = {
      "",
      "Without node.toml it shows the chains of --chain or --dir, or those of the local network."
    })
final class ValidatorStatusCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConfigOptions config = new ConfigOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private JsonOption json = new JsonOption();

  private final JsonArray sets = new JsonArray();

  ValidatorStatusCommand(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter out = json.text();
    JsonObject document = new JsonObject().put("chains", sets);
    boolean isOwn =
        spec.commandLine().getParseResult().hasMatchedOption("--config")
            || (!bridge.isChosen() && Files.exists(config.file()));
    List<ChainFile> chains = isOwn ? List.of() : bridge.found();
    new Arguments(spec)
        .warnOfUnused(
            isOwn ? "with --config" : "without a node.toml",
            isOwn ? List.of("--chain", "--dir") : List.of("--set"));
    if (isOwn) {
      Optional<NodeConfig> node = config.read(environment, spec.commandLine().getErr());
      if (node.isEmpty()) {
        return ExitCode.CONFIG;
      }
      document.put("node", showOwn(node.get(), out));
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
    json.print(document);
    return ExitCode.OK;
  }

  private JsonObject showOwn(NodeConfig node, PrintWriter out) throws IOException {
    BridgeAddress key = node.identity().key().open(SignatureSchemes.fastest()).address();
    EvmChain chain = EvmChain.require(node.chain());
    EpochOutlook outlook =
        show(chain.rpcUrls().getFirst(), chain.registry(), Optional.of(key), out);
    out.println();
    long held = held(node);
    new ValidatorText(outlook).advice(key, held).forEach(out::println);
    return ValidatorJson.node(outlook, key, held);
  }

  private EpochOutlook show(
      URI rpc, BridgeAddress registry, Optional<BridgeAddress> own, PrintWriter out)
      throws IOException {
    try (ChainClient chain = ChainClient.connect(rpc)) {
      EpochOutlook outlook = EpochOutlook.read(registry, chain, own);
      sets.add(ValidatorJson.of(outlook));
      ValidatorText text = new ValidatorText(outlook);
      text.lines().forEach(out::println);
      out.flush();
      text.warnings().forEach(spec.commandLine().getErr()::println);
      spec.commandLine().getErr().flush();
      return outlook;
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
