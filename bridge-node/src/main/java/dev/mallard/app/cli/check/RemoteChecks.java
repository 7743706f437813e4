package dev.mallard.app.cli.check;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.deploy.ConnectionComparison;
import dev.mallard.evm.deploy.DeploymentCheck;
import dev.mallard.family.ConfiguredChains;
import dev.mallard.family.connect.Finding;
import dev.mallard.keys.SigningDomain;
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares the local contracts with those of each remote chain whose RPC the node can reach. */
final class RemoteChecks {
  private static final String CHAIN_FILES_REMEDY =
      "name both chain files in api.chain-files, each with a reachable rpc";

  private final NodeConfig config;

  /**
   * The check results. A set removes duplicates, because the local contracts are checked once for
   * each remote chain.
   */
  private final Set<CheckRow> rows = new LinkedHashSet<>();

  RemoteChecks(NodeConfig config) {
    this.config = config;
  }

  List<CheckRow> run() {
    for (NodeConfig.Remote remote : config.remotes()) {
      try {
        compare(remote);
      } catch (IOException unknown) {
        notCompared(remote, String.valueOf(unknown.getMessage()), CHAIN_FILES_REMEDY);
      }
    }
    return List.copyOf(rows);
  }

  private void compare(NodeConfig.Remote remote) throws IOException {
    Optional<EvmChain> own = EvmChain.of(config.chain());
    boolean isLedger = remote.inbox().equals(SigningDomain.ofLedger(remote.id()).inbox());
    String manualRemedy = "confirm its validator set with its operators";
    if (own.isEmpty()) {
      notCompared(remote, "this chain has no contracts", manualRemedy);
      return;
    }
    List<ChainFile> files = ChainFile.among(ConfiguredChains.read(config));
    DeployedChain localChain = local(own.get(), ChainFile.find(files, config.chain().id()));
    try (ChainClient _ = localChain.chain()) {
      add(DeploymentCheck.run(localChain));
      if (isLedger) {
        notCompared(remote, "that chain has no contracts", manualRemedy);
        return;
      }
      DeployedChain remoteChain = remote(remote, ChainFile.find(files, remote.id()));
      try (ChainClient _ = remoteChain.chain()) {
        add(ConnectionComparison.compare(localChain, remoteChain));
      }
    }
  }

  /**
   * Connects to the local deployment. The addresses in the node's configuration take precedence
   * over the chain file, because the node runs with them.
   */
  private DeployedChain local(EvmChain own, Optional<ChainFile> file) throws IOException {
    BridgeAddress bridge = bridge(own.bridge(), file, config.chain().id());
    return open(
        own.rpcUrls(),
        own.profile(),
        (rpc, chain) ->
            new ChainFile(
                    config.chain().id(),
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

  private void add(List<Finding> findings) {
    for (Finding finding : findings) {
      rows.add(
          switch (finding.severity()) {
            case OK -> CheckRow.ok(finding.part(), finding.detail());
            case WARNING -> CheckRow.warning(finding.part(), finding.detail(), finding.remedy());
            case INCOMPLETE, ERROR ->
                CheckRow.fail(finding.part(), finding.detail(), finding.remedy());
          });
    }
  }

  private void notCompared(NodeConfig.Remote remote, String reason, String remedy) {
    rows.add(
        CheckRow.warning(
            "connection to chain " + remote.id(),
            "could not compare the two sides: " + reason,
            remedy));
  }
}
