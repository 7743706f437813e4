package dev.mallard.testnet.orchestration;

import static dev.mallard.testnet.mirror.Operator.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.fixture.InstalledPrograms;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.mirror.KubeApiServer;
import dev.mallard.testnet.mirror.Site;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Real etcd, kube-apiserver and controllers, with a namespace that enforces restricted pod
 * security. Nothing schedules its pods.
 */
final class ControlPlane implements AutoCloseable {
  static final String CORE = "/api/v1/namespaces/bridge/";
  static final String STATEFUL_SETS = "/apis/apps/v1/namespaces/bridge/statefulsets/";
  static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/bridge/endpointslices";

  final KubeApiServer api;
  private final NetworkFolder folder;
  private final Site etcd;
  private final Path kubeconfig;
  private ChildProcess controllers;

  ControlPlane(Path root) throws Exception {
    int port = FreePorts.range(Site.HOST_PORTS + 1);
    this.folder = new NetworkFolder(root);
    this.api = new KubeApiServer(folder, port);
    this.etcd = new Site(folder, 1, 1, port + 1);
    this.kubeconfig = api.writeKubeconfig();
  }

  void start() throws Exception {
    etcd.startMembers();
    api.start(etcd);
    List<String> command =
        List.of(
            InstalledPrograms.find("kube-controller-manager").toString(),
            "--kubeconfig=" + kubeconfig,
            "--controllers=statefulset,serviceaccount,endpointslice,pvc-protection",
            "--leader-elect=false",
            "--secure-port=0");
    controllers =
        ChildProcess.start("controllers", command, folder.chains(), folder.log("controllers"));
    api.create(
        "/api/v1/namespaces",
        """
        {"metadata": {"name": "bridge", "labels": {
          "pod-security.kubernetes.io/enforce": "restricted",
          "pod-security.kubernetes.io/warn": "restricted"}}}
        """);
    eventually(
        "the controllers run",
        () ->
            assertEquals(
                200, api.statusOf(CORE + "serviceaccounts/default"), controllers::logTail));
  }

  CommandResult helm(String... arguments) {
    List<String> all = new ArrayList<>(List.of("--kubeconfig=" + kubeconfig, "--namespace=bridge"));
    all.addAll(List.of(arguments));
    return Tools.run(folder.root(), List.of(), "helm", all);
  }

  /**
   * Installs or upgrades a release, and asserts that the API server has no warning, such as of an
   * unknown field.
   */
  CommandResult install(String release, String... values) {
    String set =
        Stream.concat(Stream.of("image.repository=example.invalid/mallard"), Stream.of(values))
            .collect(Collectors.joining(","));
    CommandResult result = helm("upgrade", "--install", release, Tools.CHART, "--set=" + set);
    assertFalse(result.output().contains("Warning:"), result::output);
    return result;
  }

  /**
   * Creates a Secret of a folder's regular files, as {@code kubectl create secret --from-file}
   * does.
   */
  void createSecret(String name, Path source) throws Exception {
    ObjectNode secret = JsonMapper.shared().createObjectNode();
    secret.putObject("metadata").put("name", name);
    ObjectNode data = secret.putObject("data");
    try (Stream<Path> files = Files.list(source)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        data.put(file.getFileName().toString(), Files.readAllBytes(file));
      }
    }
    api.create(CORE + "secrets", secret.toString());
  }

  /** Waits until the StatefulSet controller has created a pod, and returns its specification. */
  JsonNode pod(String name) throws Exception {
    String path = CORE + "pods/" + name;
    eventually(
        name + " is admitted", () -> assertEquals(200, api.statusOf(path), controllers::logTail));
    return api.get(path).required("spec");
  }

  @Override
  public void close() {
    if (controllers != null) {
      controllers.killNow();
    }
    api.close();
    etcd.close();
  }
}
