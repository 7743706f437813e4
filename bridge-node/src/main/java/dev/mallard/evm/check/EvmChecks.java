package dev.mallard.evm.check;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.NoEpochException;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.evm.validator.LostStake;
import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.check.Checks;
import dev.mallard.family.connect.Finding;
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The EVM operations for checking a node's configuration against its chain. */
public final class EvmChecks implements Checks {
  @Override
  public List<Finding> checkEndpoints(NodeConfig.Chain chain) {
    return new RpcChecks(chain, EvmChain.of(chain).orElseThrow()).run();
  }

  @Override
  public Optional<String> lostStake(NodeConfig.Chain chain, BridgeAddress key) {
    EvmChain evm = EvmChain.of(chain).orElseThrow();
    try (ChainClient client = ChainClient.connect(evm.rpcUrls().getFirst(), evm.profile())) {
      return LostStake.affects(client, evm.registry(), key)
          ? Optional.of(LostStake.REASON)
          : Optional.empty();
    } catch (IOException unreadable) {
      return Optional.empty(); // The rpc checks report a failing endpoint.
    }
  }

  @Override
  public String registryRemedy(IOException failure, String correction) {
    return failure instanceof NoEpochException ? NoEpochException.REMEDY : correction;
  }

  @Override
  public String endpointName() {
    return "rpc";
  }

  @Override
  public String configKey(String contract) {
    return "chain." + contract;
  }

  @Override
  public Deployment viewLocal(NodeConfig.Chain chain, List<ChainDescriptor> files)
      throws IOException {
    Optional<ChainFile> file = ChainFile.find(ChainFile.among(files), chain.id());
    return new EvmDeployment(local(chain.id(), EvmChain.of(chain).orElseThrow(), file));
  }

  @Override
  public Deployment viewRemote(NodeConfig.Remote remote, List<ChainDescriptor> files)
      throws IOException {
    return new EvmDeployment(remote(remote, ChainFile.find(ChainFile.among(files), remote.id())));
  }

  private static DeployedChain local(RsmId id, EvmChain own, Optional<ChainFile> file)
      throws IOException {
    BridgeAddress bridge = bridge(own.bridge(), file, id);
    return open(
        own.rpcUrls(),
        own.profile(),
        (rpc, chain) ->
            new ChainFile(
                    id,
                    rpc,
                    own.outbox(),
                    own.inbox(),
                    own.registry(),
                    bridge,
                    own.deploymentBlock(),
                    List.of())
                .with(own.profile()));
  }

  private static DeployedChain remote(NodeConfig.Remote remote, Optional<ChainFile> file)
      throws IOException {
    List<URI> rpcs = new ArrayList<>();
    remote.registry().ifPresent(registry -> rpcs.addAll(registry.rpcUrls()));
    file.ifPresent(known -> rpcs.add(known.rpc()));
    if (file.isPresent()) {
      return open(rpcs, file.get().profile(), (rpc, chain) -> file.get().withRpc(rpc));
    }
    BridgeAddress registry =
        remote
            .registry()
            .orElseThrow(() -> new IOException("no RPC endpoint is configured for that chain"))
            .address();
    BridgeAddress bridge = bridge(remote.bridge(), file, remote.id());
    return open(
        rpcs,
        ChainProfile.NONE,
        (rpc, chain) ->
            new ChainFile(
                remote.id(),
                rpc,
                DeployedChain.outboxOf(registry, chain),
                remote.inbox(),
                registry,
                bridge,
                1,
                List.of()));
  }

  private static BridgeAddress bridge(
      Optional<BridgeAddress> configured, Optional<ChainFile> file, RsmId chain)
      throws IOException {
    return configured
        .or(() -> file.map(ChainFile::bridge))
        .orElseThrow(() -> new IOException("no TokenBridge is configured for chain " + chain));
  }

  /**
   * Builds the {@link ChainFile} that describes a chain's contracts, given the URL of a working RPC
   * endpoint and a client connected to it.
   */
  @FunctionalInterface
  private interface ChainFileFactory {
    ChainFile create(URI rpc, ChainClient chain) throws IOException;
  }

  /** Connects through the first RPC endpoint that responds. The caller must close the client. */
  private static DeployedChain open(List<URI> rpcs, ChainProfile profile, ChainFileFactory factory)
      throws IOException {
    IOException last = new IOException("no RPC node is configured");
    for (URI rpc : rpcs) {
      try {
        ChainClient chain = ChainClient.connect(rpc, profile);
        try {
          return new DeployedChain(factory.create(rpc, chain), chain);
        } catch (IOException unreadable) {
          chain.close();
          throw unreadable;
        }
      } catch (IOException unreachable) {
        last = unreachable;
      }
    }
    throw last;
  }
}
