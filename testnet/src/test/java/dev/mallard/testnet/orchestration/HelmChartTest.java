package dev.mallard.testnet.orchestration;

import static dev.mallard.testnet.mirror.Operator.eventually;
import static dev.mallard.testnet.orchestration.Tools.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.FreePorts;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Installs the chart with Helm on a real control plane, and runs the pods that result. */
@Tag("system")
@Tag("daily")
@Tag("root")
final class HelmChartTest {
  private static final String CORE = ControlPlane.CORE;

  @AutoClose private static ControlPlane cluster;
  @TempDir private Path temp;

  @BeforeAll
  static void startCluster(@TempDir Path folder) throws Exception {
    cluster = new ControlPlane(folder);
    cluster.start();
  }

  @Test
  void podsCarryATransferAndStayLiveDuringAnOutage() throws Exception {
    try (AnvilBridge bridge = new AnvilBridge(temp)) {
      bridge.setUp();
      try (LocalPod one = pod("one", bridge.node(1), "peer.port=" + bridge.peerPort(1));
          LocalPod two = pod("two", bridge.node(2), "peer.port=" + bridge.peerPort(2));
          LocalPod watcher = pod("watcher", bridge.writeWatcher(), "role=watcher")) {
        one.start();
        eventually(
            "the peer port is open",
            () -> new Socket(InetAddress.getLoopbackAddress(), one.port("peer")).close());
        one.awaitReadiness(503);
        two.start();
        watcher.start();
        for (LocalPod pod : List.of(one, two, watcher)) {
          pod.awaitReadiness(200);
          assertEquals(401, Probe.get(pod.port("api"), "/metrics").status());
        }
        one.exec(List.of("doctor")).orThrow();
        assertEquals(
            0700, (int) Files.getAttribute(temp.resolve("one-data/data"), "unix:mode") & 0777);
        assertSecondPodIsRefused("one", "Another process has it open");
        assertSecondPodIsRefused("watcher", "another watcher is using");
        cluster.createSecret("twin", bridge.node(1));
        assertRefused(cluster.install("twin"), "the release one has the same bridge key");

        bridge.chain(1).pause();
        for (LocalPod pod : List.of(one, watcher)) {
          pod.awaitReadiness(503);
          pod.kill();
          pod.start();
          pod.awaitReadiness(503);
        }
        bridge.chain(1).resume();
        one.awaitReadiness(200);
        bridge.transfer();
        watcher.awaitReadiness(200);
      }
    }
  }

  /**
   * The test's {@code Sandbox} replaces the wildcard address with loopback, so only the pod's
   * specification shows the addresses that the chart sets.
   */
  @Test
  void podsListenOnAllAddresses() throws Exception {
    cluster.install("open-node").orThrow();
    assertEquals("0.0.0.0", variable("open-node-0", "MALLARD_API_HOST"));
    assertEquals("0.0.0.0", variable("open-node-0", "MALLARD_NET_LISTEN_HOST"));
    cluster.install("open-watcher", "role=watcher").orThrow();
    JsonNode arguments = cluster.pod("open-watcher-0").at("/containers/0/args");
    assertTrue(Tools.strings(arguments).contains("--api-host=0.0.0.0"));
    assertEquals(404, cluster.api.statusOf(CORE + "services/open-watcher-peer"));
  }

  @Test
  void aPodThatIsNotReadyIsPublishedAndUpgraded() throws Exception {
    cluster.install("unready").orThrow();
    cluster.pod("unready-0");
    // Kubernetes refuses loopback addresses in Endpoints, so the pod gets an address that is
    // reserved for documentation. Nothing connects to it.
    cluster.api.patch(
        CORE + "pods/unready-0/status",
        """
        {"status": {"phase": "Running", "podIP": "192.0.2.1", "podIPs": [{"ip": "192.0.2.1"}],
                    "conditions": [{"type": "Ready", "status": "False"}]}}
        """);
    eventually("peers reach the pod", () -> assertPublished("unready-peer", 7001));
    eventually("Prometheus reaches the pod", () -> assertPublished("unready", 8001));

    cluster.install("unready", "image.tag=next").orThrow();
    eventually(
        "the pod is replaced",
        () ->
            assertEquals(
                "example.invalid/mallard:next",
                cluster.pod("unready-0").at("/containers/0/image").asString()));
  }

  @Test
  void theVolumeHasOneWriterAndOutlivesItsRelease() throws Exception {
    String path = CORE + "persistentvolumeclaims/kept-data";
    assertTrue(cluster.install("kept").orThrow().contains("the Secret kept was not found"));
    JsonNode claim = cluster.api.get(path);
    assertEquals(List.of("ReadWriteOncePod"), Tools.strings(claim.at("/spec/accessModes")));
    cluster.helm("uninstall", "kept").orThrow();
    assertFalse(cluster.api.get(path).required("metadata").has("deletionTimestamp"));
    cluster.install("kept").orThrow();
    assertEquals(claim.requiredAt("/metadata/uid"), cluster.api.get(path).at("/metadata/uid"));
  }

  @Test
  void refusesASecondReleaseWithTheSameKey() throws Exception {
    SecureRandom random = new SecureRandom();
    ValidatorKeys key = ValidatorKeys.generate(random);
    for (String name : List.of("original", "copy")) {
      key.save(temp.resolve(name + ".json"), temp.resolve(name + ".password"), random);
      createSecret(name, "keystore = '" + name + ".json'");
    }
    cluster.install("original").orThrow();
    cluster.install("original", "image.tag=next").orThrow();
    assertRefused(cluster.install("copy"), "the release original has the same bridge key");
    assertRefused(cluster.install("copy", "replicas=0"), "the same bridge key");

    createSecret("remote", "signer-key = '0x" + "ab".repeat(64) + "'");
    createSecret("remote-copy", "signer-key = '" + "AB".repeat(64) + "'");
    cluster.install("remote").orThrow();
    assertRefused(cluster.install("remote-copy"), "the release remote has the same bridge key");
  }

  @Test
  void anUpgradeThatOmitsTheClaimIsRefused() throws Exception {
    cluster.install("mover").orThrow();
    cluster.install("mover", "persistence.existingClaim=moved").orThrow();

    assertRefused(cluster.install("mover", "image.tag=next"), "persistence.existingClaim=moved");
    assertRefused(cluster.install("mover", "replicas=0"), "persistence.existingClaim=moved");
    cluster.install("mover", "image.tag=next,persistence.existingClaim=moved").orThrow();
  }

  @Test
  void anIncompleteSecretIsRefusedButPreventsNoStop() throws Exception {
    createSecret("partial", "");
    assertRefused(cluster.install("partial", "role=watcher"), "lacks the file watch.args");
    cluster.install("partial").orThrow();
    cluster.pod("partial-0");
    cluster.api.patch(CORE + "secrets/partial", "{\"data\": {\"api.token\": null}}");
    assertRefused(cluster.install("partial"), "lacks the file api.token");
    cluster.install("partial", "replicas=0").orThrow();
    eventually(
        "the pod is gone", () -> assertEquals(404, cluster.api.statusOf(CORE + "pods/partial-0")));
  }

  @Test
  void optionalValuesReachTheObjects() throws Exception {
    String digest = "sha256:" + "0".repeat(64);
    cluster
        .install(
            "custom",
            "image.repository=example.invalid:5000/mallard,image.digest=" + digest,
            "image.pullSecrets[0]=pull,persistence.existingClaim=moved,env.TEXT=$(HOME): \"a\" #b",
            "peer.type=NodePort,peer.nodePort=30001,peer.annotations.a=b",
            "podLabels.c=d,podAnnotations.e=f,nodeSelector.disk=ssd,tolerations[0].key=bridge")
        .orThrow();
    JsonNode spec = cluster.pod("custom-0");
    assertEquals(
        "example.invalid:5000/mallard@" + digest, spec.at("/containers/0/image").asString());
    assertEquals("pull", spec.at("/imagePullSecrets/0/name").asString());
    assertEquals("ssd", spec.at("/nodeSelector/disk").asString());
    assertEquals("bridge", spec.at("/tolerations/0/key").asString());
    assertEquals("moved", spec.findValue("claimName").asString());
    assertEquals(404, cluster.api.statusOf(CORE + "persistentvolumeclaims/custom-data"));
    assertEquals("$$(HOME): \"a\" #b", variable("custom-0", "TEXT"));
    assertField("d", "pods/custom-0", "/metadata/labels/c");
    assertField("f", "pods/custom-0", "/metadata/annotations/e");
    assertField("b", "services/custom-peer", "/metadata/annotations/a");
    assertField("30001", "services/custom-peer", "/spec/ports/0/nodePort");

    cluster
        .install("inner", "peer.type=ClusterIP,persistence.storageClass=fast,env=null")
        .orThrow();
    assertField("ClusterIP", "services/inner-peer", "/spec/type");
    assertField("fast", "persistentvolumeclaims/inner-data", "/spec/storageClassName");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          image.repository=                       | image.repository is required
          image.repository=mallard:1              | use image.tag
          image.digest=abc                        | /image/digest
          replicas=2                              | two nodes with one key
          replicaCount=2                          | replicaCount' not allowed
          role=relayer                            | one of 'node', 'watcher'
          persistence.accessMode=ReadWriteMany    | one of 'ReadWriteOncePod', 'ReadWriteOnce'
          persistence.size=20GB                   | /persistence/size
          peer.port=80                            | /peer/port
          peer.port=8001                          | must differ
          peer.type=ClusterIP,peer.nodePort=30002 | peer.nodePort needs
          env.MALLARD_INDEX_HISTORY=1000          | want string
          env.MALLARD_DATA_FOLDER=/tmp            | is set by the chart
          env.MALLARD_IDENTITY_KEYSTORE=a.json    | set it in node.toml
          podLabels.app\\.kubernetes\\.io/name=a  | is set by the chart
          """)
  void explainsAnInvalidValue(String values, String reason) {
    assertRefused(cluster.install("invalid", values), reason);
  }

  @Test
  void refusesAReleaseNameThatNoServiceCanHave() {
    assertRefused(cluster.install("1.node"), "start with a letter");
  }

  private LocalPod pod(String release, Path files, String values) throws Exception {
    cluster.createSecret(release, files);
    cluster.install(release, values, "api.port=" + FreePorts.pick(1).getFirst()).orThrow();
    return new LocalPod(cluster, release + "-0", temp);
  }

  /**
   * Scales as kubectl does, and starts the new pod on the same machine, which ReadWriteOnce allows.
   */
  private void assertSecondPodIsRefused(String release, String reason) throws Exception {
    cluster.api.patch(
        ControlPlane.STATEFUL_SETS + release + "/scale", "{\"spec\": {\"replicas\": 2}}");
    try (LocalPod second = new LocalPod(cluster, release + "-1", temp)) {
      assertRefused(second.exec(second.arguments()), reason);
    }
  }

  private void createSecret(String name, String identity) throws Exception {
    Files.writeString(temp.resolve("node.toml"), "[identity]\n" + identity);
    Files.writeString(temp.resolve("api.token"), "t".repeat(24));
    cluster.createSecret(name, temp);
  }

  private static String variable(String pod, String name) throws Exception {
    return LocalPod.named(cluster.pod(pod).at("/containers/0/env"), name)
        .required("value")
        .asString();
  }

  private static void assertField(String expected, String object, String pointer) throws Exception {
    assertEquals(expected, cluster.api.get(CORE + object).requiredAt(pointer).asString());
  }

  private static void assertPublished(String service, int port) throws Exception {
    String query = "?labelSelector=kubernetes.io/service-name=" + service;
    JsonNode slice = cluster.api.get(ControlPlane.SLICES + query).requiredAt("/items/0");
    assertTrue(slice.requiredAt("/endpoints/0/conditions/ready").asBoolean(), slice::toString);
    assertEquals(port, slice.requiredAt("/ports/0/port").asInt());
  }
}
