package dev.mallard.cli.node;

import dev.mallard.chain.Printable;
import dev.mallard.cli.client.Diagnosis;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.text.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Asks running nodes for their diagnoses, for {@code mallard doctor}. */
final class NodeDoctor {
  private NodeDoctor() {}

  record Document(boolean ok, List<Node> nodes) {}

  record Node(
      String name,
      String url,
      boolean reachable,
      boolean ready,
      List<JsonNode> problems,
      List<Warning> warnings,
      List<String> diagnosis) {}

  /**
   * An informational health check in the JSON report. It has fewer fields here than in a node's
   * status.
   */
  record Warning(String code, String component, String detail, String remedy) {
    Warning(Health notice) {
      this(notice.code(), notice.component(), Printable.of(notice.detail()), notice.remedy());
    }
  }

  /**
   * Asks the nodes in turn. The report fails if a node is not ready.
   *
   * @param needsDocument whether to request each node's status too, which only the JSON contains
   * @param text receives each node's diagnosis
   */
  static Report read(Map<String, NodeApi> nodes, boolean needsDocument, Consumer<String> text) {
    List<Node> rows = new ArrayList<>();
    nodes.forEach((name, node) -> rows.add(examine(name, node, needsDocument, text)));
    boolean isReady = rows.stream().allMatch(Node::ready);
    return Report.of(List.of(), new Document(isReady, rows), isReady);
  }

  private static Node examine(
      String name, NodeApi node, boolean needsDocument, Consumer<String> text) {
    List<String> diagnosis = node.diagnosis().orElseGet(() -> List.of(node.whyNoStatus()));
    diagnosis.forEach(text);
    text.accept("");
    Optional<JsonNode> status = needsDocument ? node.status() : Optional.empty();
    List<JsonNode> failed =
        status.stream()
            .flatMap(known -> known.path("health").valueStream())
            .filter(row -> !row.path("ok").asBoolean(false))
            .toList();
    List<String> sentences = diagnosis.stream().filter(line -> !line.isEmpty()).toList();
    List<Warning> warnings =
        status.map(Diagnosis::warnings).orElse(List.of()).stream().map(Warning::new).toList();
    return new Node(
        name, node.url(), status.isPresent(), node.isReady(), failed, warnings, sentences);
  }
}
