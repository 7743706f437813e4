package dev.mallard.testnet.app;

import dev.mallard.app.cli.JsonOption;
import dev.mallard.client.NodeFigures;
import dev.mallard.testnet.demo.NodeWatch;
import dev.mallard.testnet.demo.ProcessUsage;
import dev.mallard.testnet.localnet.ChainNodeStatus;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.NetworkState;
import dev.mallard.text.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** A network at a glance. */
final class NetworkTable {
  private NetworkTable() {}

  /**
   * Prints the network of a folder; the exit code says whether it is healthy.
   *
   * @param sample for how long processor time is measured; zero for not at all
   */
  static int print(NetworkFolder folder, Duration sample, JsonOption json)
      throws IOException, InterruptedException {
    LocalNetwork network = LocalNetwork.view(folder);
    List<NetworkState.Node> nodes =
        network.state().sides().stream().flatMap(side -> side.nodes().stream()).toList();
    CpuSample cpu = sample.isZero() ? CpuSample.none() : CpuSample.over(sample, nodes);
    boolean isHealthy = isHealthy(network);
    if (json.isChosen()) {
      json.print(NetworkJson.of(network, cpu, isHealthy));
    } else {
      lines(network, cpu).forEach(json.text()::println);
      json.text().flush();
    }
    return isHealthy ? Exit.OK : Exit.FAILED;
  }

  static List<String> lines(LocalNetwork network, CpuSample cpu) {
    NodeWatch watch = new NodeWatch(network);
    watch.refresh();
    List<String> lines = new ArrayList<>();
    lines.add("Network in " + network.folder().root());
    lines.addAll(chains(network.state()));
    lines.add("");
    lines.addAll(chainNodes(network.state()));
    lines.add("");
    lines.addAll(nodes(watch, cpu));
    lines.addAll(complaints(watch));
    return lines;
  }

  private static List<String> chains(NetworkState state) {
    TextTable table = new TextTable(List.of("chain", "token bridge", "token"));
    for (NetworkState.Side side : state.sides()) {
      table.row(
          List.of(
              Long.toString(side.chainId()),
              side.contracts().map(NetworkState.Contracts::bridge).orElse("-"),
              side.contracts().map(NetworkState.Contracts::token).orElse("-")));
    }
    return table.lines();
  }

  private static List<String> chainNodes(NetworkState state) {
    TextTable table = new TextTable(List.of("chain node", "state", "block", "memory", "RPC"));
    for (ChainNodeStatus sight : ChainNodeStatus.of(state)) {
      NetworkState.Running process = sight.node().process();
      OptionalLong block = sight.block();
      table.row(
          List.of(
              process.name(),
              sight.condition(),
              block.isPresent() ? Long.toString(block.getAsLong()) : "-",
              memory(process),
              sight.node().rpcUrl()));
    }
    return table.lines();
  }

  private static String memory(NetworkState.Running process) {
    long rss = ProcessUsage.treeRssMiB(process.pid());
    return rss < 0 ? "-" : rss + " MiB";
  }

  private static List<String> nodes(NodeWatch watch, CpuSample cpu) {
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
    for (NodeWatch.Watched watched : watch.nodes()) {
      table.row(row(watched, cpu));
    }
    return table.lines();
  }

  private static List<String> row(NodeWatch.Watched watched, CpuSample cpu) {
    NetworkState.Node node = watched.node();
    Optional<NodeFigures> figures = watched.figures();
    return List.of(
        node.process().name(),
        figures.map(NodeFigures::stake).filter(stake -> !stake.isEmpty()).orElse(node.stake()),
        health(figures),
        figures.map(f -> Long.toString(f.finalizedBlock())).orElse("-"),
        sum(figures, NodeFigures::sources, NodeFigures.Source::built),
        sum(figures, NodeFigures::sources, NodeFigures.Source::quacked),
        sum(figures, NodeFigures::destinations, NodeFigures.Destination::held),
        sum(figures, NodeFigures::destinations, NodeFigures.Destination::executed),
        cpu.of(node),
        memory(node.process()),
        node.restUrl());
  }

  /** Over all streams of one direction. */
  private static <T> String sum(
      Optional<NodeFigures> figures,
      Function<NodeFigures, List<T>> streams,
      ToLongFunction<T> figure) {
    return figures
        .map(f -> Long.toString(streams.apply(f).stream().mapToLong(figure).sum()))
        .orElse("-");
  }

  private static String health(Optional<NodeFigures> figures) {
    return figures.map(f -> f.ready() ? "ready" : "NOT READY").orElse("DOWN");
  }

  private static List<String> complaints(NodeWatch watch) {
    List<String> lines = new ArrayList<>();
    for (NodeWatch.Watched watched : watch.nodes()) {
      for (String complaint : watched.figures().map(NodeFigures::complaints).orElse(List.of())) {
        lines.add("! " + watched.node().process().name() + "  " + complaint);
      }
      if (watched.figures().isEmpty()) {
        lines.add(
            "! "
                + watched.node().process().name()
                + "  does not answer; its log is "
                + watched.node().process().log());
      }
    }
    return lines;
  }

  static boolean isHealthy(LocalNetwork network) {
    NodeWatch watch = new NodeWatch(network);
    watch.refresh();
    return watch.nodes().stream()
            .allMatch(node -> node.figures().map(NodeFigures::ready).orElse(false))
        && ChainNodeStatus.of(network.state()).stream().allMatch(node -> node.block().isPresent());
  }
}
