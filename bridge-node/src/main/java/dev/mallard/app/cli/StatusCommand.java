package dev.mallard.app.cli;

import dev.mallard.api.TextTable;
import dev.mallard.client.NodeApi;
import dev.mallard.setup.BridgeRecords;
import dev.mallard.setup.ChainFile;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code mallard status}: a bridge at a glance. */
@Command(
    name = "status",
    description = {"Show message counts and node health.", "Exits with 1 if a node is not ready."},
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class StatusCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();

  /**
   * @param environment of the process
   */
  public StatusCommand(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    List<ChainFile> chains = bridge.found();
    try (HttpClient http = NodeApi.newHttpClient()) {
      Map<String, NodeApi> asked = nodes.nodes(bridge.folder(), environment, http);
      if (chains.size() < 2 && asked.isEmpty()) {
        throw new IOException(
            "there is neither a node.toml here nor the files of several chains: name them with --config"
                + " or --chain, or start a local network with `mallard testnet up`");
      }
      if (chains.size() > 1) {
        showTraffic(chains, out);
      }
      boolean isReady = asked.size() == 1 ? showOne(asked, out) : showAll(asked, out);
      out.flush();
      return isReady ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  /** A row for each way; what a chain that is away would say is left open. */
  private static void showTraffic(List<ChainFile> chains, PrintWriter out) {
    TextTable table = new TextTable(List.of("from", "to", "sent", "arrived", "on their way"));
    Set<String> troubles = new LinkedHashSet<>();
    for (ChainFile from : chains) {
      for (ChainFile to : chains) {
        if (!from.equals(to)) {
          List<String> row = new ArrayList<>(List.of("chain " + from.id(), "chain " + to.id()));
          try (BridgeRecords records = BridgeRecords.open(from, to)) {
            BridgeRecords.Count count = records.count();
            row.add(Long.toString(count.sent()));
            row.add(Long.toString(count.arrived()));
            row.add(Long.toString(Math.max(0, count.sent() - count.arrived())));
          } catch (IOException away) {
            row.addAll(List.of("?", "?", "?"));
            troubles.add(String.valueOf(away.getMessage()));
          }
          table.row(row);
        }
      }
    }
    table.lines().forEach(out::println);
    out.println("(messages, receipts among them)");
    troubles.forEach(out::println);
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
