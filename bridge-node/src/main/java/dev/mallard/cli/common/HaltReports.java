package dev.mallard.cli.common;

import dev.mallard.chain.Printable;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.NodeUrlOptions.Node;
import dev.mallard.node.api.json.StreamJson;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reports from running bridge nodes that they have halted a stream between two chains. The nodes
 * must be asked, because the contracts do not show a reorg of the source chain unless it replaced
 * an entry that was already delivered.
 *
 * @param faults the halts, at most two per stream: one caused by a reorg and one with another cause
 * @param failures one message for each node that belongs to another bridge, and for each node that
 *     the user named but whose status could not be read
 * @param sources the streams for which a queried node is known to be on the source chain; only such
 *     a node detects a reorg
 */
public record HaltReports(List<StreamFault> faults, List<String> failures, List<StreamId> sources) {
  /** The result when no node was queried. */
  public static final HaltReports NONE = new HaltReports(List.of(), List.of(), List.of());

  private static final int REASON_CHARS_MAX = 300;

  /**
   * Asks the selected nodes, in parallel, whether they have halted a stream between the two chains.
   * A node that cannot be queried is listed in {@link #failures} only if the user named it; one
   * that was merely found in {@code folder} is skipped.
   */
  public static HaltReports read(
      NodeUrlOptions options, Path folder, ChainDescriptor first, ChainDescriptor second)
      throws IOException {
    HaltReports all = empty();
    boolean isChosen = options.isChosen();
    List<IoFuture<HaltReports>> reports =
        nodes(options, folder).stream()
            .map(node -> IoFuture.start(() -> queryNode(node, isChosen, first, second)))
            .toList();
    for (IoFuture<HaltReports> report : reports) {
      all.addAll(report.get());
    }
    return all;
  }

  private static HaltReports empty() {
    return new HaltReports(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  private static List<Node> nodes(NodeUrlOptions options, Path folder) throws IOException {
    try {
      return options.nodesWithChains(folder);
    } catch (IOException unusable) {
      if (options.isChosen()) {
        throw unusable;
      }
      return List.of();
    }
  }

  private static HaltReports queryNode(
      Node node, boolean isChosen, ChainDescriptor first, ChainDescriptor second)
      throws IOException {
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
   * cannot be determined. Chain IDs do not suffice, because two bridges can be deployed on the same
   * chains.
   */
  private static boolean servesAnotherBridge(Node node, List<ChainDescriptor> files) {
    try {
      for (JsonNode chain : node.api().read("/v1/deployment").path("chains")) {
        for (ChainDescriptor file : files) {
          if (chain.path("id").asString("").equals(file.id().toString())
              && !chain.path("outbox").asString("").equalsIgnoreCase(file.outbox().toHex())) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException notServed) {
      // The node did not report its Outbox, so compare the Inbox in its configuration file instead.
      // Every configuration names an Inbox, and each Inbox is deployed together with one Outbox.
      return node.chain()
          .filter(own ->
              files.stream()
                  .anyMatch(
                      file -> file.id().equals(own.id()) && !file.inbox().equals(own.inbox())))
          .isPresent();
    }
  }

  /**
   * Records which of the streams the node has halted, according to its {@code /v1/status}. If that
   * requires an API token that this command lacks, uses the less detailed warnings in the node's
   * public fee quotes ({@code /v1/quote}) instead.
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
      // If the node does not state the halt's cause, assume a reorg.
      String code = row.path("haltCode").asString(StreamJson.REORG);
      addHalt(node, stream, reason, isSource && code.equals(StreamJson.REORG));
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
   * Records each stream whose fee quote from the node warns that the stream is halted.
   *
   * @param quotes the warning codes of each stream's quote, in the order of {@code streams}
   * @throws IOException if a quote failed or reports an unhealthy node, and no halt was found; an
   *     error for one stream must not hide a halt of the other
   */
  private void addQuotes(NodeApi node, List<StreamId> streams, List<IoFuture<List<String>>> quotes)
      throws IOException {
    List<String> inconclusive = new ArrayList<>();
    for (int i = 0; i < streams.size(); i++) {
      try {
        List<String> codes = quotes.get(i).get();
        if (codes.contains(QuoteCode.STREAM_HALTED.id())) {
          sources.add(streams.get(i));
          addHalt(node, streams.get(i), "finalized blocks were replaced", /* isReorg= */ true);
        } else if (codes.contains(QuoteCode.NODE_UNWELL.id())) {
          // A quote has STREAM_HALTED only for a reorg. Any other halt makes the node unhealthy.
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
    String text = name(node) + " has halted stream " + stream + ": " + Printable.of(reason);
    faults.add(StreamFault.ofHalt(stream, text, isReorg));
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

  /**
   * Returns the reports of streams that were halted because of a reorg of the source chain. Such a
   * halt normally affects all nodes of that chain.
   */
  public List<StreamFault> reorgs() {
    return faults.stream().filter(StreamFault::isReorg).toList();
  }

  /** Returns an audit's findings: the halts, and the nodes that were ignored or gave no status. */
  public List<Finding> findings() {
    return Stream.concat(
            faults.stream().map(StreamFault::finding),
            failures.stream().map(AuditCode.NODE_UNCHECKED::warning))
        .toList();
  }
}
