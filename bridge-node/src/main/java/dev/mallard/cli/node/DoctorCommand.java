package dev.mallard.cli.node;

import dev.mallard.chain.Printable;
import dev.mallard.cli.client.Diagnosis;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.NodeOptions;
import dev.mallard.node.status.NodeStatus.Health;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** The {@code mallard doctor} command, which diagnoses running nodes and suggests fixes. */
@Command(
    name = "doctor",
    description = {
      "Diagnose a running node and suggest fixes.",
      "Exits with 1 if it is not ready."
    })
public final class DoctorCommand extends BaseCommand {

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeOptions nodes = new NodeOptions();
  @Mixin private JsonOption json = new JsonOption();

  record Report(boolean ok, List<Node> nodes) {}

  record Node(
      String name,
      String url,
      boolean reachable,
      boolean ready,
      List<JsonNode> problems,
      List<Warning> warnings,
      List<String> diagnosis) {}

  /** A notice in JSON, which has fewer fields here than in a node's status. */
  record Warning(String code, String component, String detail, String remedy) {
    Warning(Health notice) {
      this(notice.code(), notice.component(), Printable.of(notice.detail()), notice.remedy());
    }
  }

  @Override
  public Integer call() throws IOException {
    warnOfUnused("here: doctor queries only nodes", "--chain");
    Map<String, NodeApi> clients = nodes.nodes(bridge.folder());
    if (clients.isEmpty()) {
      throw new IOException(
          "there is no node.toml here: name it with --config, or start a local network with"
              + " `mallard testnet up`");
    }
    List<Node> rows = new ArrayList<>();
    clients.forEach((name, node) -> rows.add(examine(name, node)));
    boolean isReady = rows.stream().allMatch(Node::ready);
    json.print(new Report(isReady, rows));
    return isReady ? ExitCode.OK : ExitCode.FAILED;
  }

  private Node examine(String name, NodeApi node) {
    List<String> diagnosis = node.diagnosis().orElseGet(() -> List.of(node.whyNoStatus()));
    diagnosis.forEach(json::printText);
    json.printText("");
    Optional<JsonNode> status = json.isChosen() ? node.status() : Optional.empty();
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
