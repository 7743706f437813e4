package dev.mallard.cli.validator;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.validator.ValidatorJson;
import dev.mallard.operations.flow.validator.ValidatorText;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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

  private final List<ValidatorJson> sets = new ArrayList<>();

  record Report(List<ValidatorJson> chains, Optional<OwnNode> node) {}

  /** The status of the locally configured node, with advice for its operator. */
  record OwnNode(BridgeAddress bridgeKey, boolean mayStop, List<String> advice) {}

  @Override
  public Integer call() throws IOException {
    Optional<OwnNode> own = Optional.empty();
    boolean hasNodeConfig =
        isGiven("--config") || (!bridge.isChosen() && Files.exists(config.file()));
    List<ChainDescriptor> chains = hasNodeConfig ? List.of() : bridge.findDescriptors();
    warnOfUnused(
        hasNodeConfig ? "with --config" : "without a node.toml",
        hasNodeConfig ? List.of("--chain", "--dir") : List.of("--set"));
    if (hasNodeConfig) {
      Optional<NodeConfig> node = config.load();
      if (node.isEmpty()) {
        return ExitCode.CONFIG;
      }
      own = Optional.of(showOwn(node.get()));
    } else if (chains.isEmpty()) {
      throw new IOException(
          "found no node.toml or chain file here: name one with --config or"
              + " --chain, or start a local network with `mallard testnet up`");
    } else {
      for (ChainDescriptor chain : chains) {
        if (!chain.equals(chains.getFirst())) {
          json.printText("");
        }
        show(openChains().open(chain), Optional.empty());
      }
    }
    json.print(new Report(sets, own));
    return ExitCode.OK;
  }

  private OwnNode showOwn(NodeConfig node) throws IOException {
    BridgeAddress key = node.identity().key().open(SignatureSchemes.fastest()).address();
    NodeChain chain = NodeChain.requireLocal(node.chain(), ConfiguredChains.read(node));
    EpochOutlook outlook = show(chain.open(openChains()), Optional.of(key));
    json.printText("");
    OptionalLong held = HeldBundles.count(node, key, outlook);
    List<String> advice = new ValidatorText(outlook).advice(key, held);
    advice.forEach(json::printText);
    boolean holdsNone = held.equals(OptionalLong.of(0));
    return new OwnNode(key, outlook.member(key).orElseThrow().hasLeft() && holdsNone, advice);
  }

  /** Prints a chain's validator set. */
  private EpochOutlook show(Deployment chain, Optional<BridgeAddress> own) throws IOException {

    EpochOutlook outlook = chain.registry().outlook(own);
    sets.add(ValidatorJson.of(outlook));
    ValidatorText text = new ValidatorText(outlook);
    text.lines(chain.file()).forEach(json::printText);
    text.warnings(chain.file()).forEach(err()::println);
    return outlook;
  }
}
