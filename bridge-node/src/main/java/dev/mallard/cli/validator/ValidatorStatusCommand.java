package dev.mallard.cli.validator;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.flow.validator.ValidatorStatus;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code mallard validator status}: shows a chain's validator set and the changes pending for the
 * next epoch.
 */
@Command(
    name = "status",
    description = {
      "Show the validator set, its stakes and the changes pending for the next epoch.",
      "With a node's configuration, also shows whether that node may be stopped."
    },
    footer = {
      "",
      "Without node.toml it shows the chains of --chain or --dir, or those of the local network."
    })
final class ValidatorStatusCommand extends BaseCommand {
  @Mixin private ConfigOptions config = new ConfigOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    boolean hasNodeConfig =
        isGiven("--config") || (!bridge.isChosen() && Files.exists(config.file()));
    List<ChainDescriptor> chains = hasNodeConfig ? List.of() : bridge.findDescriptors();
    warnOfUnused(
        hasNodeConfig ? "with --config" : "without a node.toml",
        hasNodeConfig ? List.of("--chain", "--dir") : List.of("--set"));
    ValidatorStatus status = new ValidatorStatus(openChains(), json::printText, err()::println);
    if (hasNodeConfig) {
      Optional<NodeConfig> node = config.load();
      if (node.isEmpty()) {
        return ExitCode.CONFIG;
      }
      BridgeAddress key = node.get().identity().key().open(SignatureSchemes.fastest()).address();
      return json.render(
          status.ofNode(node.get(), key, outlook -> HeldBundles.count(node.get(), key, outlook)));
    }
    if (chains.isEmpty()) {
      throw new IOException(
          "found no node.toml or chain file here: name one with --config or"
              + " --chain, or start a local network with `mallard testnet up`");
    }
    return json.render(status.ofChains(chains));
  }
}
