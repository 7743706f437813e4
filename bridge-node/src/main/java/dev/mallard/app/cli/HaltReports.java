package dev.mallard.app.cli;

import dev.mallard.app.cli.NodeUrlOptions.Node;
import dev.mallard.chain.Printable;
import dev.mallard.client.NodeApi;
import dev.mallard.evm.audit.StreamFault;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.guide.Quote.Warning;
import dev.mallard.replica.source.SourceStatus;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The halts that bridge nodes report for the two streams of a connection. A reorg that replaced no
 * block of a delivered entry is visible only to the nodes.
 *
 * @param faults the halts, with at most one reorg and one other halt per stream
 * @param failures one message for each node that was ignored, or that the user named and that
 *     returned no status
 * @param sources the streams for which a queried node is known to be on the source chain; only such
 *     a node detects a reorg
 */
public record HaltReports(List<StreamFault> faults, List<String> failures, List<StreamId> sources) {
  /** The result when no node was queried. */
  public static final HaltReports NONE = new HaltReports(List.of(), List.of(), List.of());

  private static final int REASON_CHARS_MAX = 300;

  /**
   * Queries all nodes in parallel. A node that the user did not name, and that was only found in
   * the folder, may be offline or misconfigured without counting as a failure.
   */
  public static HaltReports read(
      NodeUrlOptions options, Path folder, ChainFile first, ChainFile second) throws IOException {
    HaltReports all = empty();
    boolean isChosen = options.isChosen();
    try (HttpClient http = NodeApi.newHttpClient()) {
      List<IoFuture<HaltReports>> reports =
          nodes(options, folder, http).stream()
              .map(node -> IoFuture.start(() -> queryNode(node, isChosen, first, second)))
              .toList();
      for (IoFuture<HaltReports> report : reports) {
        all.addAll(report.get());
      }
    }
    return all;
  }

  private static HaltReports empty() {
    return new HaltReports(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  private static List<Node> nodes(NodeUrlOptions options, Path folder, HttpClient http)
      throws IOException {
    try {
      return options.nodesWithChains(folder, http);
    } catch (IOException unusable) {
      if (options.isChosen()) {
        throw unusable;
      }
      return List.of();
    }
  }

  private static HaltReports queryNode(
      Node node, boolean isChosen, ChainFile first, ChainFile second) throws IOException {
    NodeApi api = node.api();
    StreamId stream = new StreamId(first.id(), second.id());
    IoFuture<Boolean> isOtherBridge =
        IoFuture.start(() -> servesAnotherBridge(node, List.of(first, second)));
    HaltReports report = empty();
    try {
      report.addHalts(api, List.of(stream, stream.reverse()));
    } catch (InterruptedIOException stopped) {
      throw stopped;
    } catch (IOException unreadable) {
      if (isChosen) {
        report.failures.add(
            name(api) + " returned no status of this connection: it " + unreadable.getMessage());
      }
    }
    if (isOtherBridge.get()) {
      String note = name(api) + " is ignored: its contracts are not those in the chain files";
      return new HaltReports(List.of(), List.of(note), List.of());
    }
    return report;
  }

  /**
   * Returns whether the node serves other contracts than the chain files name, or false if that
   * cannot be determined. Chain IDs do not suffice, because a bridge and its successor share them.
   */
  private static boolean servesAnotherBridge(Node node, List<ChainFile> files) {
    try {
      for (JsonNode chain : node.api().read("/v1/deployment").path("chains")) {
        for (ChainFile file : files) {
          if (chain.path("id").asString("").equals(file.id().toString())
              && !chain.path("outbox").asString("").equalsIgnoreCase(file.outbox().toHex())) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException notServed) {
      // The fallback compares Inboxes: every chain family's configuration names one, and it is
      // deployed together with the Outbox.
      return node.chain()
          .filter(own ->
              files.stream()
                  .anyMatch(
                      file -> file.id().equals(own.id()) && !file.inbox().equals(own.inbox())))
          .isPresent();
    }
  }

  /**
   * Adds the halts that a node's status shows. Falls back to the less detailed warnings of its fee
   * quotes ({@code /v1/quote}), because a public node serves its status only to its operator.
   */
  private void addHalts(NodeApi node, List<StreamId> streams) throws IOException {
    try {
      addStatus(node, streams);
    } catch (NodeApi.UnauthorizedException noToken) {
      List<IoFuture<List<String>>> quotes =
          streams.stream().map(stream -> IoFuture.start(() -> warningCodes(node, stream))).toList();
      addQuotes(node, streams, quotes);
    }
  }

  private void addStatus(NodeApi node, List<StreamId> streams) throws IOException {
    boolean isServed = false;
    for (JsonNode row : node.read("/v1/status").path("streams")) {
      for (StreamId stream : streams) {
        if (row.path("id").asString("").equals(stream.toString())) {
          isServed = true;
          addRow(node, stream, row);
        }
      }
    }
    if (!isServed) {
      throw new IOException("serves other chains");
    }
  }

  private void addRow(NodeApi node, StreamId stream, JsonNode row) {
    boolean isSource = row.path("side").asString("").equals("source");
    if (isSource) {
      sources.add(stream);
    }
    String reason = Printable.cut(row.path("halted").asString(""), REASON_CHARS_MAX);
    if (!reason.isEmpty()) {
      addHalt(node, stream, reason, isSource && reason.startsWith(SourceStatus.REORG));
    }
  }

  private static List<String> warningCodes(NodeApi node, StreamId stream) throws IOException {
    String query = "?from=" + stream.source() + "&to=" + stream.destination() + "&gas=100000";
    return node.read("/v1/quote" + query)
        .path("warnings")
        .valueStream()
        .map(warning -> warning.path("code").asString(""))
        .toList();
  }

  /**
   * Adds the halts that the warnings in a node's fee quotes show. A failed quote must not hide a
   * halt in the other direction, so it causes an exception only if no halt was found.
   */
  private void addQuotes(NodeApi node, List<StreamId> streams, List<IoFuture<List<String>>> quotes)
      throws IOException {
    List<String> inconclusive = new ArrayList<>();
    for (int i = 0; i < streams.size(); i++) {
      try {
        List<String> codes = quotes.get(i).get();
        if (codes.contains(Warning.STREAM_HALTED)) {
          sources.add(streams.get(i));
          addHalt(node, streams.get(i), "finalized blocks were replaced", /* isReorg= */ true);
        } else if (codes.contains(Warning.NODE_UNHEALTHY)) {
          // A halted node of version 0.2.0 reports only this warning.
          inconclusive.add("reports that it is unhealthy, which may be a halt");
        }
      } catch (InterruptedIOException stopped) {
        throw stopped;
      } catch (NodeApi.UnauthorizedException notPublic) {
        inconclusive.add(notPublic.getMessage() + ", and does not set api.public");
      } catch (IOException unreadable) {
        inconclusive.add(
            "needs a token for its status, and for a quote " + unreadable.getMessage());
      }
    }
    if (faults.isEmpty() && !inconclusive.isEmpty()) {
      throw new IOException(inconclusive.getFirst());
    }
  }

  private void addHalt(NodeApi node, StreamId stream, String reason, boolean isReorg) {
    String text = name(node) + " has halted stream " + stream + ": " + reason;
    faults.add(new StreamFault(stream, text, isReorg));
  }

  private void addAll(HaltReports other) {
    for (StreamFault fault : other.faults) {
      if (faults.stream()
          .noneMatch(
              any -> any.stream().equals(fault.stream()) && any.isReorg() == fault.isReorg())) {
        faults.add(fault);
      }
    }
    failures.addAll(other.failures);
    other.sources.stream().filter(stream -> !sources.contains(stream)).forEach(sources::add);
  }

  private static String name(NodeApi node) {
    return "the node at " + node.url();
  }

  /** Returns the halts caused by a reorg, which affect all nodes of the source chain. */
  public List<StreamFault> reorgs() {
    return faults.stream().filter(StreamFault::isReorg).toList();
  }

  /** Returns the halts that may affect only one node, followed by the failures. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    faults.stream().filter(fault -> !fault.isReorg()).forEach(fault -> warnings.add(fault.text()));
    warnings.addAll(failures);
    return warnings;
  }
}
