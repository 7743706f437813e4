package dev.mallard.node;

import dev.mallard.config.NodeConfig;
import dev.mallard.node.index.IndexCorrection;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.flow.node.ContractFacts;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The configuration with which a node runs.
 *
 * @param written the operator's configuration
 * @param files its chain files
 * @param effective the same configuration, completed and corrected by the facts
 */
record LiveConfig(
    NodeConfig written, List<ChainDescriptor> files, ContractFacts facts, NodeConfig effective) {

  static LiveConfig of(
      NodeConfig written, List<ChainDescriptor> files, ContractFacts facts, IndexCorrection index)
      throws IOException {
    return new LiveConfig(
        written,
        files,
        facts,
        facts.applyTo(
            written, files, index.earlier(written.streams(), /* onlyFromContracts= */ false)));
  }

  /** Reads the chain files of another configuration. */
  LiveConfig with(NodeConfig next, IndexCorrection index) throws IOException {
    return of(next, ConfiguredChains.read(next), facts, index);
  }

  /** Returns a warning for each difference between the configuration and the contracts. */
  List<Health> health() {
    List<Health> checks = new ArrayList<>();
    facts
        .unserved(written)
        .forEach((chain, found) -> checks.add(HealthCode.REMOTE_MISSING.of(chain).advising(found)));
    facts
        .contradictions(written, files)
        .forEach((chain, found) -> checks.add(HealthCode.SETTINGS.of(chain).advising(found)));
    return checks;
  }

  /** A connector keeps a share of the balance and a cache for each stream that it has served. */
  boolean needsNewConnector(LiveConfig next) {
    boolean isAnyRemoved = !next.remotes().containsAll(remotes());
    // Only new connections show whether other certificate authorities work.
    boolean hasOtherCas = !effective.chain().rpcCa().equals(next.effective.chain().rpcCa());
    return !effective.chain().familyConfig().equals(next.effective.chain().familyConfig())
        || ((isAnyRemoved || hasOtherCas) && Families.of(effective.chain()).isPresent());
  }

  boolean needsNewWatches(LiveConfig next) {
    return !files.equals(next.files)
        || !effective.routine().equals(next.effective.routine())
        || !effective.chain().equals(next.effective.chain())
        || !effective.remotes().equals(next.effective.remotes());
  }

  /** Returns the chains whose files still name an RPC that another configuration has dropped. */
  List<RsmId> filesWithRpcDroppedBy(LiveConfig next) {
    return next.files.stream()
        .filter(file ->
            configuredRpcs(file.id()).contains(file.rpc())
                && !next.configuredRpcs(file.id()).contains(file.rpc()))
        .map(ChainDescriptor::id)
        .toList();
  }

  private List<URI> configuredRpcs(RsmId chain) {
    return chain.equals(written.chain().id())
        ? NodeChain.local(written.chain(), List.of()).map(NodeChain::endpoints).orElse(List.of())
        : written.remotes().stream()
            .filter(remote -> remote.id().equals(chain))
            .flatMap(remote -> remote.registry().stream())
            .flatMap(registry -> registry.rpcUrls().stream())
            .toList();
  }

  /** Returns the token routes that each chain file lists. */
  Map<RsmId, List<BridgeAddress>> routes() {
    return files.stream()
        .collect(Collectors.toMap(ChainDescriptor::id, file -> file.applications().routes()));
  }

  /** Names the token routes that this configuration lists, and another does not. */
  List<String> routesMissingIn(LiveConfig other) {
    List<String> names = new ArrayList<>();
    for (ChainDescriptor file : files) {
      List<BridgeAddress> common = other.routes().getOrDefault(file.id(), List.of());
      file.applications().routes().stream()
          .filter(route -> !common.contains(route))
          .forEach(route -> names.add("route " + route.toHex() + " of chain " + file.id()));
    }
    return names;
  }

  /** Makes the index use this configuration's TokenBridges and routes. */
  void applyTo(IndexCorrection index) {
    index.use(effective.streams(), effective.tokenBridges(), facts.bridges().keySet(), routes());
  }

  Set<RsmId> remotes() {
    return new TreeSet<>(written.remoteInboxes().keySet());
  }
}
