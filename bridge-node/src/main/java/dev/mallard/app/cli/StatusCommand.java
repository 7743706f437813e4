package dev.mallard.app.cli;

import dev.mallard.client.NodeApi;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.message.MessageTracker;
import dev.mallard.text.TextTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard status}: a bridge at a glance. */
@Command(
    name = "status",
    description = {"Show message counts and node health.", "Exits with 1 if a node is not ready."})
public final class StatusCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();
  @Mixin private JsonOption json = new JsonOption();

  /**
   * @param environment of the process
   */
  public StatusCommand(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter out = json.text();
    List<ChainFile> chains = bridge.found();
    try (HttpClient http = NodeApi.newHttpClient()) {
      Map<String, NodeApi> asked = nodes.nodes(bridge.folder(), environment, http);
      if (chains.size() < 2 && asked.isEmpty()) {
        throw new IOException(
            "there is neither a node.toml here nor the files of several chains: name them with --config"
                + " or --chain, or start a local network with `mallard testnet up`");
      }
      JsonArray streams = chains.size() > 1 ? showTraffic(chains, out) : new JsonArray();
      JsonArray rows = new JsonArray();
      boolean isReady =
          json.isChosen()
              ? describe(asked, rows)
              : asked.size() == 1 ? showOne(asked, out) : showAll(asked, out);
      json.print(new JsonObject().put("ok", isReady).put("streams", streams).put("nodes", rows));
      return isReady ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  /** A row for each way; what a chain that is away would say is left open. */
  private static JsonArray showTraffic(List<ChainFile> chains, PrintWriter out) {
    TextTable table = new TextTable(List.of("from", "to", "sent", "arrived", "on their way"));
    Set<String> troubles = new LinkedHashSet<>();
    JsonArray streams = new JsonArray();
    for (ChainFile from : chains) {
      for (ChainFile to : chains) {
        if (!from.equals(to)) {
          List<String> row = new ArrayList<>(List.of("chain " + from.id(), "chain " + to.id()));
          JsonObject stream =
              new JsonObject().put("source", from.id().value()).put("destination", to.id().value());
          try (MessageTracker records = MessageTracker.open(from, to)) {
            MessageTracker.Count count = records.count();
            row.add(Long.toString(count.sent()));
            row.add(Long.toString(count.arrived()));
            long inFlight = Math.max(0, count.sent() - count.arrived());
            row.add(Long.toString(inFlight));
            stream
                .put("sent", count.sent())
                .put("arrived", count.arrived())
                .put("inFlight", inFlight);
          } catch (IOException away) {
            row.addAll(List.of("?", "?", "?"));
            troubles.add(String.valueOf(away.getMessage()));
            stream.put("error", String.valueOf(away.getMessage()));
          }
          table.row(row);
          streams.add(stream);
        }
      }
    }
    table.lines().forEach(out::println);
    out.println("(messages, receipts among them)");
    troubles.forEach(out::println);
    return streams;
  }

  /** Adds each node with its {@code /v1/status}; whether all are ready. */
  private static boolean describe(Map<String, NodeApi> nodes, JsonArray rows) {
    boolean isReady = true;
    for (Map.Entry<String, NodeApi> node : nodes.entrySet()) {
      String unready = node.getValue().unready();
      JsonObject row =
          new JsonObject()
              .put("name", node.getKey())
              .put("url", node.getValue().url())
              .put("ready", unready.isEmpty());
      if (!unready.isEmpty()) {
        row.put("problem", unready);
      }
      node.getValue().status().ifPresent(status -> row.put("status", JsonOption.object(status)));
      rows.add(row);
      isReady &= unready.isEmpty();
    }
    return isReady;
  }

  /** What the node itself says, whole. */
  private static boolean showOne(Map<String, NodeApi> nodes, PrintWriter out) {
    NodeApi node = nodes.values().iterator().next();
    out.println();
    out.println(
        node.statusText()
            .orElse("no node answers at " + node.url() + ": start it with `mallard run`"));
    return node.isReady();
  }

  private static boolean showAll(Map<String, NodeApi> nodes, PrintWriter out) {
    boolean isReady = true;
    out.println();
    for (Map.Entry<String, NodeApi> node : nodes.entrySet()) {
      String unready = node.getValue().unready();
      out.println(node.getKey() + "  " + (unready.isEmpty() ? "ready" : "NOT READY  " + unready));
      isReady &= unready.isEmpty();
    }
    return isReady;
  }
}
