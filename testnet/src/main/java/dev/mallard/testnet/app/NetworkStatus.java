package dev.mallard.testnet.app;

import dev.mallard.cli.client.NodeFigures;
import dev.mallard.testnet.harness.ChainNodeStatus;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.NodeMonitor;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of the status of all processes of a network.
 *
 * @param cpuPercent the CPU usage by node name, if it was measured; 100 % is one core
 */
record NetworkStatus(
    LocalNetwork network,
    List<ChainNodeStatus> chainNodes,
    List<NodeMonitor.MonitoredNode> nodes,
    Map<String, Double> cpuPercent) {

  /**
   * Polls the network's processes.
   *
   * @param sample how long to measure CPU usage first; zero skips the measurement
   */
  static NetworkStatus of(LocalNetwork network, Duration sample) {
    Map<String, Double> cpu = sample.isZero() ? Map.of() : measure(network.state().nodes(), sample);
    NodeMonitor monitor = new NodeMonitor(network);
    monitor.refresh();
    return new NetworkStatus(network, ChainNodeStatus.of(network.state()), monitor.nodes(), cpu);
  }

  private static Map<String, Double> measure(List<NetworkState.Node> nodes, Duration time) {
    List<Double> before = nodes.stream().map(NetworkStatus::cpuSeconds).toList();
    long startNanos = System.nanoTime();
    Await.until(time, () -> false);
    Map<String, Double> percent = new HashMap<>();
    for (int i = 0; i < nodes.size(); i++) {
      double used = cpuSeconds(nodes.get(i)) - before.get(i);
      if (used >= 0) {
        percent.put(nodes.get(i).name(), 100 * used * 1e9 / (System.nanoTime() - startNanos));
      }
    }
    return percent;
  }

  private static double cpuSeconds(NetworkState.Node node) {
    return ProcessUsage.of(node.process().pid()).cpuSeconds();
  }

  Optional<Double> cpuOf(NetworkState.Node node) {
    return Optional.ofNullable(cpuPercent.get(node.name()));
  }

  boolean isHealthy() {
    return nodes.stream().allMatch(node -> node.figures().map(NodeFigures::ready).orElse(false))
        && chainNodes.stream().allMatch(node -> node.block().isPresent());
  }
}
