package dev.mallard.operations.flow.validator;

import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.text.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads validator sets and their pending changes, for {@code mallard validator status}.
 *
 * @param text receives the lines about each chain as soon as it has been read
 * @param warnings receives the warnings about each chain, as whole lines
 */
public record ValidatorStatus(Chains chains, Consumer<String> text, Consumer<String> warnings) {
  record Document(List<ValidatorJson> chains, Optional<OwnNode> node) {}

  /** The status of the locally configured node, with advice for its operator. */
  record OwnNode(BridgeAddress bridgeKey, boolean mayStop, List<String> advice) {}

  /** Reports the sets of the chains that the files describe. */
  public Report ofChains(List<ChainDescriptor> files) throws IOException {
    List<ValidatorJson> sets = new ArrayList<>();
    for (ChainDescriptor file : files) {
      if (!sets.isEmpty()) {
        text.accept("");
      }
      sets.add(ValidatorJson.of(show(chains.open(file), Optional.empty())));
    }
    return Report.of(List.of(), new Document(sets, Optional.empty()));
  }

  /**
   * Reports the set of a node's own chain, and whether that node may be stopped.
   *
   * @param heldBundles asks the node for the number of its bundles that the chain has not executed
   */
  public Report ofNode(
      NodeConfig node, BridgeAddress key, Function<EpochOutlook, OptionalLong> heldBundles)
      throws IOException {
    NodeChain chain = NodeChain.requireLocal(node.chain(), ConfiguredChains.read(node));
    EpochOutlook outlook = show(chain.open(chains), Optional.of(key));
    text.accept("");
    OptionalLong held = heldBundles.apply(outlook);
    List<String> advice = new ValidatorText(outlook).advice(key, held);
    boolean mayStop =
        outlook.member(key).orElseThrow().hasLeft() && held.equals(OptionalLong.of(0));
    OwnNode own = new OwnNode(key, mayStop, advice);
    return Report.of(advice, new Document(List.of(ValidatorJson.of(outlook)), Optional.of(own)));
  }

  private EpochOutlook show(Deployment chain, Optional<BridgeAddress> own) throws IOException {
    EpochOutlook outlook = chain.registry().outlook(own);
    ValidatorText set = new ValidatorText(outlook);
    set.lines(chain.file()).forEach(text);
    set.warnings(chain.file()).forEach(warnings);
    return outlook;
  }
}
