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
 * @param written the configuration as the operator wrote it
 * @param files the chain files that it names, each of which lists one chain's contracts
 * @param facts the addresses and connected chains that were read from the local contracts
 * @param effective the operator's configuration, completed and corrected by {@code facts}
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

  /**
   * Returns the result of reloading with {@code next}. It reads that configuration's chain files,
   * and reuses what was read from the contracts.
   */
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

  /**
   * Returns whether adopting {@code next} needs a new connector to the local chain. Removing a
   * remote chain can need one, because a connector keeps a cache and a share of the account's
   * balance for each stream that it has served.
   */
  boolean needsNewConnector(LiveConfig next) {
    boolean isAnyRemoved = !next.remotes().containsAll(remotes());
    // A changed list of TLS certificate authorities can be tested only on new connections.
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

  /**
   * Returns the chains whose chain files in {@code next} still name an RPC URL that this
   * configuration has and {@code next} has removed.
   */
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

  /**
   * Returns display names for the token routes that this configuration lists and {@code other} does
   * not.
   */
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

  /**
   * Tells the message index this configuration's TokenBridges and token routes, by which it
   * recognizes token transfers.
   */
  void applyTo(IndexCorrection index) {
    index.use(effective.streams(), effective.tokenBridges(), facts.bridges().keySet(), routes());
  }

  Set<RsmId> remotes() {
    return new TreeSet<>(written.remoteInboxes().keySet());
  }
}
