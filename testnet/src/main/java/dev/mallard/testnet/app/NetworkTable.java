package dev.mallard.testnet.app;

import dev.mallard.cli.client.NodeFigures;
import dev.mallard.testnet.harness.ChainNodeStatus;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.NodeMonitor;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import dev.mallard.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Formats the status of a local network as text tables. */
record NetworkTable(NetworkStatus status) {

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("Network in " + status.network().folder().root());
    lines.addAll(chains());
    lines.add("");
    lines.addAll(chainNodes());
    lines.add("");
    lines.addAll(nodes());
    for (NodeMonitor.MonitoredNode watched : status.nodes()) {
      List<String> unreachable =
          List.of("does not respond; its log is " + watched.node().process().log());
      for (String problem : watched.figures().map(NodeFigures::complaints).orElse(unreachable)) {
        lines.add("! " + watched.node().name() + "  " + problem);
      }
    }
    lines.addAll(notices());
    return lines;
  }

  /**
   * Returns the nodes' warnings about governance, prices and fees. A warning that several nodes
   * report appears only once.
   */
  private List<String> notices() {
    return status.nodes().stream()
        .flatMap(watched -> watched.figures().stream())
        .flatMap(figures -> figures.notices().stream())
        .distinct()
        .map(notice -> "Warning: " + notice)
        .toList();
  }

  private List<String> chains() {
    TextTable table = new TextTable(List.of("chain", "token bridge", "token"));
    for (NetworkState.Side side : status.network().state().sides()) {
      table.row(
          side.chainId(),
          side.contracts().map(NetworkState.Contracts::bridge).orElse("-"),
          side.contracts().map(NetworkState.Contracts::token).orElse("-"));
    }
    return table.lines();
  }

  private List<String> chainNodes() {
    TextTable table = new TextTable(List.of("chain node", "state", "block", "memory", "RPC"));
    for (ChainNodeStatus each : status.chainNodes()) {
      NetworkState.Running process = each.node().process();
      String block = each.block().isPresent() ? Long.toString(each.block().getAsLong()) : "-";
      table.row(process.name(), each.condition(), block, memory(process), each.node().rpcUrl());
    }
    return table.lines();
  }

  private static String memory(NetworkState.Running process) {
    long rss = ProcessUsage.treeRssMiB(process.pid());
    return rss < 0 ? "-" : rss + " MiB";
  }

  private List<String> nodes() {
    TextTable table =
        new TextTable(
            List.of(
                "node",
                "stake",
                "health",
                "final",
                "built",
                "quacked",
                "held",
                "executed",
                "cpu",
                "memory",
                "REST"));
    for (NodeMonitor.MonitoredNode watched : status.nodes()) {
      NetworkState.Node node = watched.node();
      Optional<NodeFigures> figures = watched.figures();
      table.row(
          node.name(),
          figures.flatMap(NodeFigures::stakeShare).orElse("-"),
          figures.map(f -> f.ready() ? "ready" : "NOT READY").orElse("DOWN"),
          figures.map(f -> Long.toString(f.finalizedBlock())).orElse("-"),
          sum(figures.map(NodeFigures::sources), NodeFigures.Source::built),
          sum(figures.map(NodeFigures::sources), NodeFigures.Source::quacked),
          sum(figures.map(NodeFigures::destinations), NodeFigures.Destination::held),
          sum(figures.map(NodeFigures::destinations), NodeFigures.Destination::executed),
          status.cpuOf(node).map(share -> String.format(Locale.ROOT, "%.2f %%", share)).orElse("-"),
          memory(node.process()),
          node.restUrl());
    }
    return table.lines();
  }

  /**
   * Sums a counter over a node's outgoing or incoming streams, or returns "-" if the node did not
   * respond.
   */
  private static <T> String sum(Optional<List<T>> streams, ToLongFunction<T> figure) {
    return streams.map(all -> Long.toString(all.stream().mapToLong(figure).sum())).orElse("-");
  }
}
