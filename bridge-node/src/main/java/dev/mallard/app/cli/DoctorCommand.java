package dev.mallard.app.cli;

import dev.mallard.client.NodeApi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code mallard doctor}: explains a running node. */
@Command(
    name = "doctor",
    description = {
      "Diagnose a running node and suggest fixes.",
      "Exits with 1 if it is not ready."
    })
public final class DoctorCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();
  @Mixin private JsonOption json = new JsonOption();

  /**
   * @param environment of the process
   */
  public DoctorCommand(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws IOException {
    new Arguments(spec).warnOfUnused("here: doctor asks only nodes", "--chain");
    PrintWriter out = json.text();
    try (HttpClient http = NodeApi.newHttpClient()) {
      Map<String, NodeApi> asked = nodes.nodes(bridge.folder(), environment, http);
      if (asked.isEmpty()) {
        throw new IOException(
            "there is no node.toml here: name it with --config, or start a local network with"
                + " `mallard testnet up`");
      }
      boolean isReady = true;
      JsonArray rows = new JsonArray();
      for (Map.Entry<String, NodeApi> named : asked.entrySet()) {
        NodeApi node = named.getValue();
        List<String> diagnosis = node.diagnosis().orElseGet(() -> List.of(absent(node)));
        diagnosis.forEach(out::println);
        out.println();
        boolean isThisReady = node.isReady();
        isReady &= isThisReady;
        if (json.isChosen()) {
          rows.add(describe(named.getKey(), node, isThisReady, diagnosis));
        }
      }
      json.print(new JsonObject().put("ok", isReady).put("nodes", rows));
      return isReady ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  private static JsonObject describe(
      String name, NodeApi node, boolean isReady, List<String> diagnosis) {
    Optional<JsonNode> status = node.status();
    List<JsonNode> failed =
        status.stream()
            .flatMap(known -> known.path("health").valueStream())
            .filter(row -> !row.path("ok").asBoolean(false))
            .toList();
    return new JsonObject()
        .put("name", name)
        .put("url", node.url())
        .put("reachable", status.isPresent())
        .put("ready", isReady)
        .put("problems", JsonOption.array(failed, JsonOption::object))
        .put(
            "diagnosis",
            new JsonArray(diagnosis.stream().filter(line -> !line.isEmpty()).toList()));
  }

  private static String absent(NodeApi node) {
    return "No node answers at " + node.url() + ": start it with `mallard run`.";
  }
}
