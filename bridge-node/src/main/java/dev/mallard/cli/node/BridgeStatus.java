package dev.mallard.cli.node;

import dev.mallard.chain.Printable;
import dev.mallard.cli.client.Diagnosis;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.flow.report.Traffic;
import dev.mallard.text.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Reads a bridge's message counts and the health of its nodes, for {@code mallard status}. */
final class BridgeStatus {
  private BridgeStatus() {}

  record Document(boolean ok, List<Traffic> streams, List<Node> nodes) {}

  record Node(
      String name,
      String url,
      boolean ready,
      Optional<String> problem,
      Optional<JsonNode> status) {}

  /**
   * Reads the chains, and then asks the nodes in turn. The report fails if a node is not ready.
   *
   * @param needsDocument whether to make the requests that only the JSON needs
   * @param text receives the table of counts, and then the lines about each node
   */
  static Report read(
      Chains chains,
      List<ChainDescriptor> files,
      Map<String, NodeApi> nodes,
      boolean needsDocument,
      Consumer<String> text) {
    List<Traffic> streams = Traffic.read(chains, files);
    if (!streams.isEmpty()) {
      Traffic.lines(streams, files).forEach(text);
    }
    text.accept("");
    List<Node> rows = new ArrayList<>();
    boolean isReady;
    if (nodes.size() == 1 && !needsDocument) {
      // A single node is shown in full, with its own status text.
      NodeApi node = nodes.values().iterator().next();
      text.accept(node.statusText().orElseGet(node::whyNoStatus));
      isReady = node.isReady();
    } else {
      nodes.forEach((name, node) -> rows.add(ask(name, node, needsDocument, text)));
      isReady = rows.stream().allMatch(Node::ready);
    }
    return Report.of(List.of(), new Document(isReady, streams, rows), isReady);
  }

  private static Node ask(String name, NodeApi node, boolean needsDocument, Consumer<String> text) {
    Optional<String> problem = Optional.of(node.notReadyReason()).filter(why -> !why.isEmpty());
    text.accept(name + "  " + problem.map(why -> "NOT READY  " + why).orElse("ready"));
    // Unless --json needs it, skip the status request to a node that is not ready: the node may be
    // unreachable, and this request would then time out just as the readiness request did.
    Optional<JsonNode> status =
        needsDocument || problem.isEmpty() ? node.status() : Optional.empty();
    for (Health warning : status.map(Diagnosis::warnings).orElse(List.of())) {
      text.accept("  warning: " + Printable.of(warning.title() + ": " + warning.detail()));
    }
    return new Node(name, node.url(), problem.isEmpty(), problem, status);
  }
}
