package dev.mallard.testnet.app;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.cli.client.NodeFigures;
import dev.mallard.testnet.harness.ChainNodeStatus;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.NodeMonitor;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** The status of a local network, as {@code mallard testnet status --json} prints it. */
record NetworkJson(
    boolean ok, String folder, List<Chain> chains, List<ChainNode> chainNodes, List<Node> nodes) {

  record Chain(
      long chain,
      String rpc,
      Optional<String> outbox,
      Optional<String> inbox,
      Optional<String> bridge,
      Optional<String> token) {}

  record ChainNode(
      String name,
      long pid,
      Optional<Long> memoryMiB,
      String state,
      String rpc,
      OptionalLong block) {}

  record Node(
      String name,
      long pid,
      Optional<Long> memoryMiB,
      long chain,
      String url,
      boolean reachable,
      boolean ready,
      Optional<Double> cpuPercent,
      @JsonUnwrapped Optional<Progress> progress) {}

  record Progress(
      String stake,
      long finalizedBlock,
      long built,
      long quacked,
      long held,
      long executed,
      List<String> problems) {}

  static NetworkJson of(NetworkStatus status) {
    return new NetworkJson(
        status.isHealthy(),
        status.network().folder().root().toString(),
        status.network().state().sides().stream().map(NetworkJson::chain).toList(),
        status.chainNodes().stream().map(NetworkJson::chainNode).toList(),
        status.nodes().stream().map(node -> node(node, status.cpuOf(node.node()))).toList());
  }

  private static Chain chain(NetworkState.Side side) {
    Optional<NetworkState.Contracts> contracts = side.contracts();
    return new Chain(
        side.chainId(),
        side.rpcUrl(),
        contracts
            .map(NetworkState.Contracts::outbox)
            .or(() -> side.applications().map(ids -> Long.toString(ids.outbox()))),
        contracts
            .map(NetworkState.Contracts::inbox)
            .or(() -> side.applications().map(ids -> Long.toString(ids.inbox()))),
        contracts.map(NetworkState.Contracts::bridge),
        contracts.map(NetworkState.Contracts::token));
  }

  private static ChainNode chainNode(ChainNodeStatus status) {
    NetworkState.Running process = status.node().process();
    return new ChainNode(
        process.name(),
        process.pid(),
        memoryMiB(process),
        status.condition().toLowerCase(Locale.ROOT),
        status.node().rpcUrl(),
        status.block());
  }

  private static Node node(NodeMonitor.MonitoredNode watched, Optional<Double> cpuPercent) {
    NetworkState.Running process = watched.node().process();
    return new Node(
        process.name(),
        process.pid(),
        memoryMiB(process),
        watched.chainId(),
        watched.node().restUrl(),
        watched.isReachable(),
        watched.figures().map(NodeFigures::ready).orElse(false),
        cpuPercent,
        watched.figures().map(NetworkJson::progress));
  }

  private static Optional<Long> memoryMiB(NetworkState.Running process) {
    return Optional.of(ProcessUsage.treeRssMiB(process.pid())).filter(rss -> rss >= 0);
  }

  private static Progress progress(NodeFigures figures) {
    return new Progress(
        figures.stake(),
        figures.finalizedBlock(),
        figures.sources().stream().mapToLong(NodeFigures.Source::built).sum(),
        figures.sources().stream().mapToLong(NodeFigures.Source::quacked).sum(),
        figures.destinations().stream().mapToLong(NodeFigures.Destination::held).sum(),
        figures.destinations().stream().mapToLong(NodeFigures.Destination::executed).sum(),
        figures.complaints());
  }
}
