package dev.mallard.cli.check;

import dev.mallard.config.NodeConfig;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs the checks of {@code mallard check --live} for a node that is being set up.
 *
 * @param files the chain files, which need not be in the node's folder yet
 */
public record SetupChecks(
    NodeConfig config,
    List<ChainDescriptor> files,
    BridgeSigner key,
    NodeDependencies dependencies,
    Chains chains) {
  /**
   * Runs the checks that depend neither on the key's registration nor on other nodes.
   *
   * @param fund the balance, in tokens, to which the key's account will be topped up
   */
  public List<Finding> beforeJoining(BigDecimal fund) throws IOException {
    List<Finding> endpoints = new LiveCheck(config, dependencies, chains).endpoints();
    if (endpoints.stream().anyMatch(Finding::fails)) {
      // If an RPC serves the wrong chain, report only that. Other failures, such as missing
      // contracts, are its consequence.
      List<Finding> wrongChain =
          endpoints.stream().filter(row -> row.fails() && row.is(Code.RPC_CHAIN_ID)).toList();
      return wrongChain.isEmpty() ? endpoints : wrongChain;
    }
    BigDecimal spendable =
        fund.subtract(Families.require(config.chain()).minimumBalance()).max(BigDecimal.ZERO);
    List<Finding> contracts =
        new LiveCheck(config, dependencies, chains, readStage())
            .beforeJoining(key.address(), files, Amounts.toWei(spendable));
    return Stream.concat(endpoints.stream(), contracts.stream()).toList();
  }

  /** Runs all checks. The key must be registered. */
  public List<Finding> afterJoining() throws IOException, InterruptedException {
    return new LiveCheck(config, dependencies, chains, readStage()).run(Optional.of(key));
  }

  /**
   * Reads which steps of the bridge's set-up are outstanding. It fails if a chain is unreachable,
   * or does not have the deployment that its file describes.
   */
  private SetupStage readStage() throws IOException {
    Set<RsmId> withoutEpoch = new HashSet<>();
    Set<RsmId> unconnected = new HashSet<>();
    Deployment local =
        RemoteChecks.open(NodeChain.requireLocal(config.chain(), files), files, chains);
    Comparison.requireNoError(local.check());
    boolean hasEpoch = false;
    for (NodeConfig.Remote remote : config.remotes()) {
      hasEpoch |= hasFinalEpoch(local, remote.id());
      if (local.inbox().trustedSet(remote.id()).isEmpty()
          || !local.outbox().isOpenInFinalBlock(remote.id())) {
        unconnected.add(remote.id());
      }
      if (remote.registry().isPresent() && !hasFinalEpoch(remote)) {
        withoutEpoch.add(remote.id());
      }
    }
    if (!hasEpoch) {
      withoutEpoch.add(local.id());
    }
    return new SetupStage(true, withoutEpoch, unconnected);
  }

  private boolean hasFinalEpoch(NodeConfig.Remote remote) throws IOException {
    Optional<NodeChain> chain = NodeChain.remote(remote, files);
    if (chain.isEmpty()) {
      return true;
    }
    try {
      Deployment view = RemoteChecks.open(chain.get(), files, chains);
      Comparison.requireNoError(view.check());
      return hasFinalEpoch(view, config.chain().id());
    } catch (IOException unusable) {
      throw new IOException(
          "remote "
              + chain.get().label()
              + ": "
              + unusable.getMessage()
              + ". To use another RPC endpoint, add --remote-rpc "
              + remote.id()
              + "=URL",
          unusable);
    }
  }

  /**
   * Returns whether a chain's first epoch has begun in a finalized block. A stream opens only after
   * that epoch has begun, so a stream that is open in a finalized block proves it.
   */
  private static boolean hasFinalEpoch(Deployment chain, RsmId other) throws IOException {
    BigInteger epoch = chain.registry().epoch();
    return epoch.equals(BigInteger.ONE)
        ? chain.outbox().isOpenInFinalBlock(other)
        : epoch.signum() > 0;
  }
}
