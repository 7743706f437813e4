package dev.mallard.cli.check;

import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.node.ArrivalGasCheck;
import dev.mallard.operations.flow.node.ListingCheck;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares the local contracts with those of each remote chain whose RPC the node can reach. */
final class RemoteChecks {
  private static final String CHAIN_FILES_REMEDY =
      "name both chain files in api.chain-files, each with a reachable rpc";

  private final NodeConfig config;
  private final List<ChainDescriptor> files;
  private final SetupStage stage;
  private final Chains chains;

  /**
   * The check results. A set removes duplicates, because the local contracts are checked once for
   * each remote chain.
   */
  private final Set<Finding> rows = new LinkedHashSet<>();

  RemoteChecks(NodeConfig config, List<ChainDescriptor> files, SetupStage stage, Chains chains) {
    this.chains = chains;
    this.files = files;
    this.stage = stage;
    this.config = config;
  }

  List<Finding> run() {
    for (NodeConfig.Remote remote : config.remotes()) {
      try {
        compare(remote);
      } catch (MismatchException.TooNew newer) {
        rows.add(
            Finding.error(Code.CONTRACTS_VERSION, "contracts of", newer, "upgrade Mallard")
                .about(newer.chain()));
      } catch (MismatchException wrong) {
        rows.add(
            Finding.error(
                    wrong instanceof MismatchException.WrongChain
                        ? Code.RPC_CHAIN_ID
                        : Code.DEPLOYMENT,
                    "contracts of",
                    wrong,
                    "correct its [[remote]] or its chain file")
                .about(remote.id()));
      } catch (IOException unknown) {
        boolean hasFiles =
            ChainDescriptor.find(files, remote.id()).isPresent()
                && ChainDescriptor.find(files, config.chain().id()).isPresent();
        notCompared(
            remote,
            String.valueOf(unknown.getMessage()),
            hasFiles
                ? "check again when both chains' RPCs respond, or correct rpc in the chain file"
                : CHAIN_FILES_REMEDY);
      }
    }
    return List.copyOf(rows);
  }

  private void compare(NodeConfig.Remote remote) throws IOException {
    Optional<NodeChain> own = NodeChain.local(config.chain(), files);
    String manualRemedy = "confirm its validator set with its operators";
    if (own.isEmpty()) {
      notCompared(remote, "this chain has no contracts", manualRemedy);
      return;
    }

    Deployment local = open(own.get(), files, chains);
    add(local.check());
    add(ListingCheck.check(local));
    Optional<NodeChain> other = NodeChain.remote(remote, files);
    if (other.isEmpty()) {
      notCompared(remote, "that chain has no contracts", manualRemedy);
      return;
    }
    Deployment there = open(other.get(), files, chains);
    add(Comparison.compare(local, there));
    add(ListingCheck.check(there));
    add(ArrivalGasCheck.check(local, there));
    add(ArrivalGasCheck.check(there, local));
  }

  /**
   * Opens a deployment for a check of all its contracts, and fails if its TokenBridge is unknown.
   */
  static Deployment open(NodeChain chain, List<ChainDescriptor> files, Chains chains)
      throws IOException {
    Deployment deployment = chain.openUnchecked(chains);
    if (ChainDescriptor.find(files, chain.id()).isEmpty()
        && deployment.tokenBridge().address().equals(BridgeAddress.ZERO)) {
      throw new IOException("no TokenBridge is configured for chain " + chain.id());
    }
    return deployment;
  }

  private void add(List<Finding> findings) {
    for (Finding finding : findings) {
      boolean isPending = stage.isSetup() && finding.is(Code.CONNECT_UNFINISHED);
      rows.add(
          isPending
              ? Finding.pending(Code.CONNECT_UNFINISHED, finding.name(), SetupStage.AWAITS_CONNECT)
                  .titled(finding.title())
              : finding);
    }
  }

  private void notCompared(NodeConfig.Remote remote, String reason, String remedy) {
    rows.add(
        Finding.warning(
                Code.NOT_COMPARED,
                "connection to",
                "could not compare the two sides: " + reason,
                remedy)
            .about(remote.id()));
  }
}
