package dev.mallard.cli.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.chain.Printable;
import dev.mallard.cli.client.Diagnosis;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.NodeOptions;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.stream.InboxStream;
import dev.mallard.stake.RsmId;
import dev.mallard.text.TextTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** {@code mallard status}: shows a bridge's message counts and node health. */
@Command(
    name = "status",
    description = {"Show message counts and node health.", "Exits with 1 if a node is not ready."})
public final class StatusCommand extends BaseCommand {

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();
  @Mixin private JsonOption json = new JsonOption();

  record Report(boolean ok, List<Traffic> streams, List<Node> nodes) {}

  record Traffic(
      RsmId source,
      RsmId destination,
      @JsonUnwrapped Optional<Counts> counts,
      Optional<String> error) {}

  /** The counts of a stream. Entries that are accepted but {@code pending} count as in flight. */
  record Counts(
      long sent,
      long arrived,
      long inFlight,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long pending) {}

  record Node(
      String name,
      String url,
      boolean ready,
      Optional<String> problem,
      Optional<JsonNode> status) {}

  @Override
  public Integer call() throws IOException {

    List<ChainDescriptor> chains = bridge.findDescriptors();
    Map<String, NodeApi> apis = nodes.nodes(bridge.folder());
    if (chains.size() < 2 && apis.isEmpty()) {
      throw new IOException(
          "found no node.toml here, and fewer than two chain files: name them with"
              + " --config or --chain, or start a local network with `mallard testnet up`");
    }
    List<Traffic> streams = chains.size() > 1 ? showTraffic(chains) : List.of();
    json.printText("");
    if (apis.size() == 1 && !json.isChosen()) {
      return showFullStatus(apis.values().iterator().next());
    }
    List<Node> rows = new ArrayList<>();
    apis.forEach((name, node) -> rows.add(show(name, node)));
    boolean isReady = rows.stream().allMatch(Node::ready);
    json.print(new Report(isReady, streams, rows));
    return isReady ? ExitCode.OK : ExitCode.FAILED;
  }

  /**
   * Prints and returns the message counts for each direction. Counts that involve an unreachable
   * chain are printed as question marks.
   */
  private List<Traffic> showTraffic(List<ChainDescriptor> chains) {
    List<Traffic> streams = new ArrayList<>();
    for (ChainDescriptor from : chains) {
      chains.stream().filter(to -> !to.equals(from)).forEach(to -> streams.add(count(from, to)));
    }
    TextTable table = new TextTable(List.of("from", "to", "sent", "arrived", "in flight"));
    for (Traffic stream : streams) {
      String from = label(chains, stream.source());
      String to = label(chains, stream.destination());
      stream
          .counts()
          .ifPresentOrElse(
              counts -> table.row(from, to, counts.sent(), counts.arrived(), counts.inFlight()),
              () -> table.row(from, to, "?", "?", "?"));
    }
    table.lines().forEach(json::printText);
    json.printText("(messages, including receipts)");
    for (Traffic stream : streams) {
      long pending = stream.counts().map(Counts::pending).orElse(0L);
      if (pending > 0) {
        json.printText(
            (label(chains, stream.destination())
                    + " has accepted, but not yet executed, "
                    + pending)
                + (" of those in flight from " + label(chains, stream.source())));
      }
    }
    streams.stream().flatMap(stream -> stream.error().stream()).distinct().forEach(json::printText);
    return streams;
  }

  private static String label(List<ChainDescriptor> chains, RsmId id) {
    return ChainDescriptor.find(chains, id).orElseThrow().label();
  }

  private Traffic count(ChainDescriptor from, ChainDescriptor to) {
    try {
      long sent = openChains().openUnchecked(from).outbox().stream(to.id()).last();
      InboxStream received = openChains().openUnchecked(to).inbox().stream(from.id());
      long arrived = received.accepted().last() - received.pending();
      Counts counts = new Counts(sent, arrived, Math.max(0, sent - arrived), received.pending());
      return new Traffic(from.id(), to.id(), Optional.of(counts), Optional.empty());
    } catch (IOException unreachable) {
      String error = String.valueOf(unreachable.getMessage());
      return new Traffic(from.id(), to.id(), Optional.empty(), Optional.of(error));
    }
  }

  /** Prints a single node's own status text, and returns the exit code. */
  private int showFullStatus(NodeApi node) {
    println(node.statusText().orElseGet(node::whyNoStatus));
    return node.isReady() ? ExitCode.OK : ExitCode.FAILED;
  }

  private Node show(String name, NodeApi node) {
    Optional<String> problem = Optional.of(node.notReadyReason()).filter(why -> !why.isEmpty());
    json.printText(name + "  " + problem.map(why -> "NOT READY  " + why).orElse("ready"));
    // Unless --json needs it, skip the status request to a node that is not ready: the node may be
    // unreachable, and this request would then time out just as the readiness request did.
    Optional<JsonNode> status =
        json.isChosen() || problem.isEmpty() ? node.status() : Optional.empty();
    for (Health warning : status.map(Diagnosis::warnings).orElse(List.of())) {
      json.printText("  warning: " + Printable.of(warning.title() + ": " + warning.detail()));
    }
    return new Node(name, node.url(), problem.isEmpty(), problem, status);
  }
}
