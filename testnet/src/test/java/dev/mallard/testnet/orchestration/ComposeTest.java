package dev.mallard.testnet.orchestration;

import static dev.mallard.testnet.mirror.Operator.eventually;
import static dev.mallard.testnet.orchestration.Tools.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.SecretFile;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Resolves the Compose file with Docker Compose, and runs the node and Prometheus as the result
 * describes them.
 */
@Tag("system")
@Tag("daily")
@Tag("root")
final class ComposeTest {
  private static final Path FOLDER = Tools.PACKAGE.resolve("compose");
  private static final String IMAGE = "NODE_IMAGE=mallard";
  private static final String PROMETHEUS_CONFIG = "/etc/prometheus/prometheus.yml";

  /** The user of Prometheus's image. */
  private static final String NOBODY = "65534:65534";

  @TempDir private Path temp;

  @Test
  void namesAMissingVariable() {
    assertRefused(config(IMAGE, "NODE_DATA=" + temp), "the folder with node.toml");
    assertRefused(config(IMAGE, "NODE_FOLDER=" + temp), "its present one");
    assertRefused(
        config("NODE_FOLDER=" + temp, "NODE_DATA=" + temp), "the Mallard image that you built");
  }

  @Test
  void refusesASecondReplica() throws IOException {
    Path scale = Files.writeString(temp.resolve("scale.yaml"), "services: {node: {scale: 2}}");
    String files = "COMPOSE_FILE=" + FOLDER.resolve("compose.yaml") + File.pathSeparator + scale;
    assertRefused(
        config(IMAGE, "NODE_FOLDER=" + temp, "NODE_DATA=" + temp, files),
        "container name must be unique");
  }

  @Test
  void theNodesImageIsReadOnlyAndNeverPulled() throws IOException {
    JsonNode node = project(temp).requiredAt("/services/node");

    assertTrue(node.required("read_only").asBoolean());
    assertEquals("never", node.required("pull_policy").asString());
  }

  @Test
  void onlyThePeerPortIsPublic() throws IOException {
    JsonNode project = project(temp, "PEER_PORT=7002");
    JsonNode variables = project.requiredAt("/services/node/environment");
    assertEquals(
        List.of("7002:" + variables.required("MALLARD_NET_PORT").asString()),
        project.findValues("ports").stream()
            .flatMap(JsonNode::valueStream)
            .filter(port -> !port.path("host_ip").asString("").equals("127.0.0.1"))
            .map(port -> port.required("published").asString() + ":" + port.required("target"))
            .toList());
    assertEquals("0.0.0.0", variables.required("MALLARD_NET_LISTEN_HOST").asString());
    assertEquals("0.0.0.0", variables.required("MALLARD_API_HOST").asString());
  }

  @Test
  void grafanasUserReadsItsPasswordAndTheDashboard() throws IOException {
    Path node = Files.createDirectory(temp.resolve("node"));
    Files.createFile(node.resolve("api.token"));
    prepare(node);
    JsonNode project = project(node);
    JsonNode variables = project.requiredAt("/services/grafana/environment");
    List<String> read =
        sandbox(project, "grafana", "472:0")
            .programCommand(
                "cat",
                variables.required("GF_SECURITY_ADMIN_PASSWORD__FILE").asString(),
                variables.required("GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH").asString());
    assertEquals(
        Files.readString(node.resolve("grafana.password"))
            + Files.readString(Tools.PACKAGE.resolve("monitoring/dashboard.json")).strip(),
        CommandResult.run(read).orThrow());
  }

  @Test
  void prometheusScrapesTheNodeAndASecondProjectIsRefused() throws Exception {
    try (AnvilBridge bridge = new AnvilBridge(temp)) {
      bridge.setUp();
      prepare(bridge.node(1));
      JsonNode project = project(bridge.node(1));
      List<String> arguments = Tools.strings(project.requiredAt("/services/node/command"));
      List<Integer> ports = FreePorts.pick(3);
      Sandbox first = node(project, bridge.peerPort(1), ports.getFirst());
      try (ChildProcess node = first.start(first.mallardCommand(arguments))) {
        eventually(
            "the node starts or exits",
            () ->
                assertTrue(
                    !node.isAlive()
                        || Probe.get(ports.getFirst(), "/health/live").status() == 200));
        assertTrue(node.isAlive(), node::logTail);
        assertScraped(project, ports.getFirst());
        JsonNode other = project(bridge.node(1), "COMPOSE_PROJECT_NAME=other");
        assertRefused(
            node(other, ports.get(1), ports.get(2)).run(arguments), "Another process has it open");
      }
    }
  }

  private void assertScraped(JsonNode project, int apiPort) throws IOException {
    Sandbox sandbox = sandbox(project, "prometheus", NOBODY);
    String checked =
        CommandResult.run(sandbox.programCommand("promtool", "check", "config", PROMETHEUS_CONFIG))
            .orThrow();
    assertTrue(checked.contains("1 rule files found"), checked);

    String target =
        "node:" + project.requiredAt("/services/node/environment/MALLARD_API_PORT").asString();
    String config = Files.readString(FOLDER.resolve("prometheus.yml"));
    assertTrue(config.contains(target), config);
    Path local =
        Files.writeString(
            temp.resolve("prometheus.yml"), config.replace(target, "127.0.0.1:" + apiPort));
    sandbox.mount(local, PROMETHEUS_CONFIG, true);
    int port = FreePorts.pick(1).getFirst();
    List<String> command =
        sandbox.programCommand(
            "prometheus",
            "--config.file=" + PROMETHEUS_CONFIG,
            "--storage.tsdb.path=/prometheus",
            "--web.listen-address=127.0.0.1:" + port);
    try (ChildProcess prometheus = sandbox.start(command)) {
      eventually(
          "Prometheus has the node's metrics",
          () -> {
            assertTrue(prometheus.isAlive(), prometheus::logTail);
            String series = Probe.get(port, "/api/v1/query?query=mallard_ready").body();
            assertTrue(series.contains("\"job\":\"mallard\""), series);
          });
    }
  }

  /** Prepares a node's folder as docs/operate/CONTAINERS.md says. */
  private static void prepare(Path node) throws IOException {
    Files.createDirectories(node.resolve("data"));
    SecretFile.writePassword(node.resolve("grafana.password"), new SecureRandom());
    CommandResult.runOrThrow("chmod", "640", node + "/api.token", node + "/grafana.password");
    CommandResult.runOrThrow("chown", "-R", "10001:10001", node.toString());
  }

  private Sandbox node(JsonNode project, int peerPort, int apiPort) throws IOException {
    Sandbox sandbox =
        sandbox(project, "node", project.requiredAt("/services/node/user").asString());
    sandbox.set("MALLARD_NET_PORT", Integer.toString(peerPort));
    sandbox.set("MALLARD_API_PORT", Integer.toString(apiPort));
    return sandbox;
  }

  private Sandbox sandbox(JsonNode project, String name, String user) throws IOException {
    JsonNode service = project.required("services").required(name);
    Sandbox sandbox =
        new Sandbox(
            temp,
            user,
            Tools.strings(service.path("group_add")),
            service.path("working_dir").asString("/"));
    for (JsonNode volume : service.path("volumes")) {
      boolean isBind = volume.required("type").asString().equals("bind");
      sandbox.mount(
          isBind ? Path.of(volume.required("source").asString()) : sandbox.emptyVolume(),
          volume.required("target").asString(),
          volume.path("read_only").asBoolean(false));
    }
    for (JsonNode secret : service.path("secrets")) {
      JsonNode source = project.required("secrets").required(secret.required("source").asString());
      sandbox.mount(
          Path.of(source.required("file").asString()), secret.required("target").asString(), true);
    }
    for (String tmpfs : Tools.strings(service.path("tmpfs"))) {
      sandbox.mount(sandbox.emptyVolume(), tmpfs.split(":", 2)[0], false);
    }
    service.path("environment").forEachEntry((key, value) -> sandbox.set(key, value.asString()));
    return sandbox;
  }

  private JsonNode project(Path node, String... variables) throws IOException {
    String[] all =
        Stream.concat(
                Stream.of(IMAGE, "NODE_FOLDER=" + node, "NODE_DATA=" + node.resolve("data")),
                Stream.of(variables))
            .toArray(String[]::new);
    return JsonMapper.shared().readTree(config(all).orThrow());
  }

  private CommandResult config(String... variables) {
    List<String> all = new ArrayList<>();
    all.add("DOCKER_HOST=unix://" + temp.resolve("no-engine"));
    all.add("COMPOSE_FILE=" + FOLDER.resolve("compose.yaml"));
    all.addAll(List.of(variables));
    return Tools.run(temp, all, "docker-compose", List.of("config", "--format=json"));
  }
}
