package dev.mallard.testnet.orchestration;

import static dev.mallard.testnet.mirror.Operator.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Does the kubelet's work for a pod of the control plane: prepares its volumes, runs it in a {@link
 * Sandbox}, and probes it.
 */
final class LocalPod implements AutoCloseable {
  private final JsonNode container;
  private final Sandbox sandbox;
  private ChildProcess process;

  /** Prepares a pod. Pods with the same {@code machine} folder share the volume of a claim. */
  LocalPod(ControlPlane cluster, String name, Path machine) throws Exception {
    JsonNode spec = cluster.pod(name);
    JsonNode security = spec.required("securityContext");
    this.container = spec.requiredAt("/containers/0");
    assertTrue(container.requiredAt("/securityContext/readOnlyRootFilesystem").asBoolean());
    this.sandbox =
        new Sandbox(
            machine,
            security.required("runAsUser") + ":" + security.required("runAsGroup"),
            List.of(security.required("fsGroup").asString()),
            container.required("workingDir").asString());
    for (JsonNode mount : container.required("volumeMounts")) {
      JsonNode volume = named(spec.required("volumes"), mount.required("name").asString());
      Path source =
          volume.has("persistentVolumeClaim")
              ? Files.createDirectories(
                  machine.resolve(volume.requiredAt("/persistentVolumeClaim/claimName").asString()))
              : sandbox.emptyVolume();
      boolean isSecret = volume.has("secret");
      if (isSecret) {
        String secret = volume.requiredAt("/secret/secretName").asString();
        project(
            cluster.api.get(ControlPlane.CORE + "secrets/" + secret),
            source,
            volume.requiredAt("/secret/defaultMode").asInt());
      }
      applyGroup(source, security.required("fsGroup").asInt(), isSecret ? 0440 : 0660);
      sandbox.mount(
          source,
          mount.required("mountPath").asString(),
          isSecret || mount.path("readOnly").asBoolean(false));
    }
    for (JsonNode variable : container.required("env")) {
      sandbox.set(variable.required("name").asString(), variable.required("value").asString());
    }
  }

  static JsonNode named(JsonNode list, String name) {
    return list.valueStream()
        .filter(item -> item.required("name").asString().equals(name))
        .findAny()
        .orElseThrow();
  }

  /** Starts the container, and waits for its startup probe. */
  void start() throws IOException {
    process = sandbox.start(sandbox.mallardCommand(arguments()));
    eventually(
        "the pod starts or exits",
        () -> assertTrue(!process.isAlive() || probe("startupProbe") == 200, process::logTail));
    assertTrue(process.isAlive(), process::logTail);
  }

  /** Waits for a status of the readiness probe, and then for the liveness probe to pass. */
  void awaitReadiness(int status) {
    awaitProbe("readinessProbe", status);
    awaitProbe("livenessProbe", 200);
  }

  List<String> arguments() {
    return Tools.strings(container.required("args"));
  }

  CommandResult exec(List<String> arguments) throws Exception {
    return sandbox.run(arguments);
  }

  int port(String name) {
    return named(container.required("ports"), name).required("containerPort").asInt();
  }

  void kill() {
    if (process != null) {
      process.killNow();
    }
  }

  @Override
  public void close() {
    kill();
  }

  private void awaitProbe(String kind, int status) {
    eventually(kind + " gets " + status, () -> assertEquals(status, probe(kind), process::logTail));
  }

  private int probe(String kind) throws IOException {
    JsonNode probe = container.required(kind);
    return Probe.get(
            port(probe.requiredAt("/httpGet/port").asString()),
            probe.requiredAt("/httpGet/path").asString(),
            Duration.ofSeconds(probe.required("timeoutSeconds").asInt()))
        .status();
  }

  /**
   * Each file belongs to root, and is reached through two links: NAME to ..data/NAME, and ..data to
   * a dated folder.
   */
  private static void project(JsonNode secret, Path volume, int mode) throws IOException {
    Path dated = Files.createDirectory(volume.resolve("..2026_01_01_00_00_00.1"));
    Files.createSymbolicLink(volume.resolve("..data"), dated.getFileName());
    for (Map.Entry<String, JsonNode> file : secret.required("data").properties()) {
      byte[] content = Base64.getDecoder().decode(file.getValue().asString());
      Files.setAttribute(Files.write(dated.resolve(file.getKey()), content), "unix:mode", mode);
      Files.createSymbolicLink(volume.resolve(file.getKey()), Path.of("..data", file.getKey()));
    }
  }

  /** Applies fsGroup with the policy OnRootMismatch. */
  private static void applyGroup(Path volume, int group, int mask) throws IOException {
    if (Files.getAttribute(volume, "unix:gid").equals(group)) {
      return;
    }
    try (Stream<Path> tree = Files.walk(volume)) {
      for (Path file : tree.filter(path -> !Files.isSymbolicLink(path)).toList()) {
        int mode = (int) Files.getAttribute(file, "unix:mode") | mask;
        Files.setAttribute(file, "unix:gid", group);
        Files.setAttribute(file, "unix:mode", Files.isDirectory(file) ? mode | 02110 : mode);
      }
    }
  }
}
