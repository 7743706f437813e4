package dev.mallard.testnet.app;

import dev.mallard.client.NodeFigures;
import dev.mallard.testnet.demo.NodeWatch;
import dev.mallard.testnet.demo.ProcessUsage;
import dev.mallard.testnet.localnet.ChainNodeStatus;
import dev.mallard.testnet.localnet.NetworkState;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A network at a glance, for programs. */
final class NetworkJson {
  private NetworkJson() {}

  static JsonNode of(NetworkStatus status) {
    ObjectNode json =
        JsonMapper.shared()
            .createObjectNode()
            .put("ok", status.isHealthy())
            .put("folder", status.network().folder().root().toString());
    ArrayNode chains = json.putArray("chains");
    for (NetworkState.Side side : status.network().state().sides()) {
      ObjectNode chain = chains.addObject().put("chain", side.chainId()).put("rpc", side.rpcUrl());
      side.contracts()
          .ifPresent(contracts ->
              chain
                  .put("outbox", contracts.outbox())
                  .put("inbox", contracts.inbox())
                  .put("bridge", contracts.bridge())
                  .put("token", contracts.token()));
    }
    ArrayNode chainNodes = json.putArray("chainNodes");
    for (ChainNodeStatus node : status.chainNodes()) {
      ObjectNode row =
          process(chainNodes, node.node().process())
              .put("state", node.condition().toLowerCase(Locale.ROOT))
              .put("rpc", node.node().rpcUrl());
      node.block().ifPresent(block -> row.put("block", block));
    }
    ArrayNode nodes = json.putArray("nodes");

    for (NodeWatch.Watched watched : status.nodes()) {
      ObjectNode row =
          process(nodes, watched.node().process())
              .put("chain", watched.chainId())
              .put("url", watched.node().restUrl())
              .put("reachable", watched.answers())
              .put("ready", watched.figures().map(NodeFigures::ready).orElse(false));
      status.cpuOf(watched.node()).ifPresent(percent -> row.put("cpuPercent", percent));
      watched.figures().ifPresent(figures -> add(row, figures));
    }
    return json;
  }

  private static ObjectNode process(ArrayNode rows, NetworkState.Running process) {
    ObjectNode row = rows.addObject().put("name", process.name()).put("pid", process.pid());
    long rss = ProcessUsage.treeRssMiB(process.pid());
    return rss < 0 ? row : row.put("memoryMiB", rss);
  }

  private static void add(ObjectNode row, NodeFigures figures) {
    row.put("stake", figures.stake())
        .put("finalizedBlock", figures.finalizedBlock())
        .put("built", figures.sources().stream().mapToLong(NodeFigures.Source::built).sum())
        .put("quacked", figures.sources().stream().mapToLong(NodeFigures.Source::quacked).sum())
        .put("held", figures.destinations().stream().mapToLong(NodeFigures.Destination::held).sum())
        .put(
            "executed",
            figures.destinations().stream().mapToLong(NodeFigures.Destination::executed).sum());
    ArrayNode problems = row.putArray("problems");
    figures.complaints().forEach(problems::add);
  }
}
