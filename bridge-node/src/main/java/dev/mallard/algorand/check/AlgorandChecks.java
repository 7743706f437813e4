package dev.mallard.algorand.check;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.port.AlgorandDeployment;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.app.Deposits;
import dev.mallard.config.NodeConfig;
import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.check.Checks;
import dev.mallard.family.connect.Finding;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Algorand's operations for checking a node's configuration against its chain. */
public final class AlgorandChecks implements Checks {
  /** The connector's live checks already test each algod. */
  @Override
  public List<Finding> checkEndpoints(NodeConfig.Chain chain) {
    return List.of();
  }

  /** Only bonds count on Algorand. */
  @Override
  public Optional<String> lostStake(NodeConfig.Chain chain, BridgeAddress key) {
    return Optional.empty();
  }

  @Override
  public String registryRemedy(IOException failure, String correction) {
    return correction
        + "; before the first epoch, wait until the administrators have run `mallard connect`";
  }

  @Override
  public BigDecimal minimumBalance() {
    return BigDecimal.valueOf(Deposits.ACCOUNT, AlgorandChain.ALGO.decimals());
  }

  @Override
  public String endpointName() {
    return "algod";
  }

  @Override
  public String configKey(String contract) {
    return "chain." + contract + "-app";
  }

  @Override
  public Deployment viewLocal(NodeConfig.Chain chain, List<ChainDescriptor> files)
      throws IOException {
    return new AlgorandDeployment(AlgorandChain.connect(chain));
  }

  @Override
  public Deployment viewRemote(NodeConfig.Remote remote, List<ChainDescriptor> files)
      throws IOException {
    Optional<AlgorandChainFile> file =
        ChainDescriptor.find(files, remote.id())
            .filter(AlgorandChainFile.class::isInstance)
            .map(AlgorandChainFile.class::cast);
    List<URI> urls = new ArrayList<>();
    remote.registry().ifPresent(registry -> urls.addAll(registry.rpcUrls()));
    file.ifPresent(known -> urls.add(known.rpc()));
    IOException last = new IOException("no algod is configured for that chain");
    for (URI url : urls) {
      try {
        return new AlgorandDeployment(
            AlgorandChain.connect(
                file.isPresent() ? file.get().withRpc(url) : locate(remote, url)));
      } catch (IOException failed) {
        if (!isUnavailable(failed)) {
          throw new Checks.Mismatch(failed);
        }
        last = failed;
      }
    }
    throw last;
  }

  private static AlgorandChainFile locate(NodeConfig.Remote remote, URI url) throws IOException {
    AlgorandChainFile found =
        AlgorandChainFile.locate(remote.id(), url, new Algod(url, ""), remote.inbox());
    if (!found.inbox().equals(remote.inbox())) {
      throw new IOException(
          "remote.inbox is not that deployment's Inbox, " + found.apps().inbox().id());
    }
    return found;
  }

  /** Returns whether a failure says nothing about the deployment. */
  private static boolean isUnavailable(IOException failure) {
    return failure instanceof AlgodException
        ? !(failure instanceof AlgodException.NotFound)
        : failure.getCause() instanceof AlgodException;
  }
}
