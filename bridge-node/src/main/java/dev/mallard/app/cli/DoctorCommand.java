package dev.mallard.app.cli;

import dev.mallard.client.NodeApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code mallard doctor}: explains a running node. */
@Command(
    name = "doctor",
    description = {
      "Diagnose a running node and suggest fixes.",
      "Exits with 1 if it is not ready."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class DoctorCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();

  /**
   * @param environment of the process
   */
  public DoctorCommand(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    try (HttpClient http = NodeApi.newHttpClient()) {
      Map<String, NodeApi> asked = nodes.nodes(bridge.folder(), environment, http);
      if (asked.isEmpty()) {
        throw new IOException(
            "there is no node.toml here: name it with --config, or start a local network with"
                + " `mallard testnet up`");
      }
      boolean isReady = true;
      for (NodeApi node : asked.values()) {
        node.diagnosis().orElseGet(() -> List.of(absent(node))).forEach(out::println);
        out.println();
        isReady &= node.isReady();
      }
      out.flush();
      return isReady ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  private static String absent(NodeApi node) {
    return "No node answers at " + node.url() + ": start it with `mallard run`.";
  }
}
