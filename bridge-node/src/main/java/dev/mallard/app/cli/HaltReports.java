package dev.mallard.app.cli;

import dev.mallard.chain.Printable;
import dev.mallard.client.NodeApi;
import dev.mallard.evm.audit.StreamFault;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The halts that bridge nodes report for the two streams of a connection. Only nodes know of a
 * reorg that replaced no delivered entry's block.
 *
 * @param faults at most one for each stream
 * @param failures one sentence for each node that should have been asked and gave no status
 * @param sources the streams for which a node of the source chain responded; only such a node
 *     notices a reorg
 */
record HaltReports(List<StreamFault> faults, List<String> failures, List<StreamId> sources) {
  /** No node was asked. */
  static final HaltReports NONE = new HaltReports(List.of(), List.of(), List.of());

  private static final int REASON_CHARS_MAX = 300;

  /**
   * Asks all nodes at once. Nodes that were only found in the folder may be offline or
   * misconfigured, and that is no failure.
   */
  static HaltReports read(NodeUrlOptions options, Path folder, StreamId stream) throws IOException {
    HaltReports reports = new HaltReports(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    try (HttpClient http = NodeApi.newHttpClient()) {
      List<NodeApi> nodes = nodes(options, folder, http);
      List<IoFuture<Optional<JsonNode>>> statuses =
          nodes.stream().map(node -> IoFuture.ask(node::status)).toList();
      for (int i = 0; i < nodes.size(); i++) {
        String url = nodes.get(i).url();
        Optional<JsonNode> status = statuses.get(i).get();
        boolean isKnown = false;
        for (StreamId way : List.of(stream, stream.reverse())) {
          isKnown |= status.isPresent() && reports.add(url, status.get(), way);
        }
        if (!isKnown && options.isChosen()) {
          reports.failures.add("the node at " + url + " returned no status of this connection");
        }
      }
    }
    return reports;
  }

  private static List<NodeApi> nodes(NodeUrlOptions options, Path folder, HttpClient http)
      throws IOException {
    try {
      return options.nodes(folder, http);
    } catch (IOException unusable) {
      if (options.isChosen()) {
        throw unusable;
      }
      return List.of();
    }
  }

  /** Returns whether the node serves the stream. */
  private boolean add(String url, JsonNode status, StreamId stream) {
    for (JsonNode row : status.path("streams")) {
      if (!row.path("id").asString("").equals(stream.toString())) {
        continue;
      }
      if (row.path("side").asString("").equals("source") && !sources.contains(stream)) {
        sources.add(stream);
      }
      String reason = Printable.cut(row.path("halted").asString(""), REASON_CHARS_MAX);
      if (!reason.isEmpty() && faults.stream().noneMatch(any -> any.stream().equals(stream))) {
        String text = "the node at " + url + " has halted stream " + stream + ": " + reason;
        faults.add(new StreamFault(stream, text));
      }
      return true;
    }
    return false;
  }
}
