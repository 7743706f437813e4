package dev.mallard.testnet.mirror;

import static dev.mallard.testnet.mirror.Operator.eventually;
import static dev.mallard.testnet.mirror.Operator.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the failover of a Kubernetes control plane to a three-member copy, following
 * docs/operate/ETCD.md.
 */
@Tag("system")
@Tag("daily")
final class KubernetesFailoverTest {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/shop/configmaps";
  private static final String SECRETS = "/api/v1/namespaces/shop/secrets";
  private static final String EVENTS = "/api/v1/namespaces/shop/events";
  private static final String ORDERS = "/apis/mallard.test/v1/namespaces/shop/orders";
  private static final String DEFINITIONS =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String ROLES = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
  private static final String ORDER_DEFINITION =
      """
      {"metadata": {"name": "orders.mallard.test"},
       "spec": {"group": "mallard.test", "scope": "Namespaced",
                "names": {"plural": "orders", "kind": "Order"},
                "versions": [{"name": "v1", "served": true, "storage": true,
                              "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
      """;

  private static final Pattern BUMP = Pattern.compile("--bump-revision \\d+ --mark-compacted");
  private static final String BUMP_WARNING = "revision bump";

  /**
   * How many etcd revisions the primary advances beyond the copy before the failover. These writes
   * are never replicated.
   */
  private static final int LOST_REVISIONS = 300;

  /**
   * The properties of an etcd key that must be equal on the primary and the copy. Revision numbers
   * are left out, because they differ between clusters.
   */
  private record Stored(int valueHash, long lease, long leaseSeconds) {}

  @Test
  void objectsSurviveAndEveryWatcherLearnsOfTheFailover(@TempDir Path temp) throws Exception {
    NetworkFolder folder = new NetworkFolder(temp);
    int port = FreePorts.range(4 * Site.HOST_PORTS + 1);
    try (KubeApiServer api = new KubeApiServer(folder, port);
        Site primary = new Site(folder, 1, 1, port + 1);
        Site copy = new Site(folder, 2, 3, port + 1 + Site.HOST_PORTS)) {
      startSite(primary, copy);
      startSite(copy, primary);
      api.start(primary, "--etcd-compaction-interval=10s");
      mirrorWorkload(api, primary, copy);
      Map<Key, Stored> keys = stored(primary);
      assertTrue(keys.values().stream().anyMatch(key -> key.leaseSeconds() > 0), "events expire");
      List<JsonNode> objects = objects(api);
      long replicated = versionOf(api.get(CONFIG_MAPS + "?limit=1"));
      long lost = loseWrites(api, primary, copy);

      api.kill();
      primary.kill();
      failOver(copy, lost);
      api.start(copy);

      assertEquals(keys, stored(copy));
      assertTrue(copy.revision() > lost, "the revision does not go back");
      assertTrue(compactedRevision(copy) <= copy.revision(), "compact_rev_key is in the past");
      eventually("custom resources are served", () -> api.get(ORDERS));
      assertEquals(objects, objects(api));
      assertWatchExpires(api, replicated);
      assertWatchExpires(api, lost);
      assertListAndWatchWork(api);
    }
  }

  private static void startSite(Site site, Site other) throws Exception {
    site.startMembers();
    for (Site.Host host : site.hosts()) {
      mallard(host.initCommand(other));
    }
    site.startNodes();
  }

  /**
   * Starts the mirror, and creates Kubernetes objects both before and after the start. The copy
   * thus gets some in the initial snapshot, and the rest as live changes.
   */
  private static void mirrorWorkload(KubeApiServer api, Site primary, Site copy) throws Exception {
    api.create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"shop\"}}");
    api.create(DEFINITIONS, ORDER_DEFINITION);
    eventually("custom resources are served", () -> api.get(ORDERS));
    createObjects(api, "early");
    primary.awaitFirstEpoch();
    copy.awaitFirstEpoch();
    mallard(
        "mirror", "start", "--primary", primary.ledger(), "--copy", copy.ledger(), "--unfenced");
    awaitEqualKeys(primary, copy);
    createObjects(api, "late");
    api.delete(SECRETS + "/early-0");
    api.delete(SECRETS + "/late-0");
    eventually("the primary has compacted", () -> assertTrue(compactedRevision(copy) > 0));
    awaitEqualKeys(primary, copy);
    mallard("mirror", "verify", primary.ledger(), copy.ledger());
  }

  private static void createObjects(KubeApiServer api, String batch) throws Exception {
    for (int i = 0; i < 10; i++) {
      String name = batch + "-" + i;
      api.create(CONFIG_MAPS, object(name, ""));
      api.create(SECRETS, object(name, ", \"stringData\": {\"token\": \"of " + name + "\"}"));
      api.create(EVENTS, object(name, ", \"involvedObject\": {\"namespace\": \"shop\"}"));
      api.create(
          ORDERS, object(name, ", \"apiVersion\": \"mallard.test/v1\", \"kind\": \"Order\""));
    }
    byte[] largest = new byte[1 << 20];
    new Random(batch.length()).nextBytes(largest);
    String encoded = Base64.getEncoder().encodeToString(largest);
    api.create(CONFIG_MAPS, object(batch, ", \"binaryData\": {\"b\": \"" + encoded + "\"}"));
  }

  /**
   * Makes writes that are not replicated, and returns a resource version that a client has seen but
   * the copy never had.
   */
  private static long loseWrites(KubeApiServer api, Site primary, Site copy) throws Exception {
    primary.hosts().forEach(Site.Host::killNode);
    long target = Math.max(primary.revision(), copy.revision()) + LOST_REVISIONS;
    long seen = 0;
    while (seen < target) {
      seen = versionOf(api.create(CONFIG_MAPS, object("lost-" + seen, "")));
    }
    return seen;
  }

  /**
   * Promotes the copy to primary and restores it from its own snapshot with a higher revision, as
   * docs/operate/ETCD.md prescribes while the API servers are stopped.
   *
   * @param lost a revision of the old primary that the copy never reached
   */
  private static void failOver(Site copy, long lost) throws Exception {
    CommandResult unfinished =
        CommandResult.mallard("mirror", "promote", copy.ledger(), "--accept=unfenced-primary");
    String promoted = unfinished.output();
    assertFalse(unfinished.isSuccess(), promoted);
    Matcher bump = BUMP.matcher(promoted);
    assertTrue(bump.find(), promoted);
    assertTrue(status(copy).contains(BUMP_WARNING), () -> status(copy));
    assertTrue(copy.revision() < lost, "without a bump the revision would go back");

    copy.stopNodes();
    Path snapshot = copy.saveSnapshot();
    copy.stopMembers();
    for (Site.Host host : copy.hosts()) {
      host.restore(snapshot, List.of(bump.group().split(" ", -1)));
    }
    copy.startMembers();
    long restored = copy.revision();
    copy.startNodes();

    eventually(
        "the nodes extend the restored ledger",
        () -> assertTrue(copy.get("mallard/newest").orElseThrow().revision() > restored));
    String status = status(copy);
    assertTrue(status.contains("primary of"), status);
    assertFalse(status.contains(BUMP_WARNING), status);
    assertFalse(status.contains("backup"), status);
  }

  /**
   * Asserts that a watch from a resource version of the old primary fails as "too old", which makes
   * a client list all objects again. If the watch continued instead, the client's cache could keep
   * objects that the failover lost.
   */
  private static void assertWatchExpires(KubeApiServer api, long version) throws Exception {
    try (Stream<JsonNode> events = api.watch(CONFIG_MAPS, version)) {
      JsonNode first = events.findFirst().orElseThrow(() -> new AssertionError("a silent watch"));
      assertEquals(410, first.at("/object/code").asInt(0), first::toString);
      assertTrue(first.at("/object/message").asString().contains("too old"), first::toString);
    }
  }

  /**
   * Asserts that a client can do what a Kubernetes informer does after its watch has expired: list
   * the objects page by page, then watch from the list's resource version.
   */
  private static void assertListAndWatchWork(KubeApiServer api) throws Exception {
    List<JsonNode> expected = api.get(CONFIG_MAPS).path("items").valueStream().toList();
    JsonNode page = api.get(CONFIG_MAPS + "?limit=5");
    long version = versionOf(page);
    api.create(CONFIG_MAPS, object("written-on-the-copy", ""));
    List<JsonNode> listed = new ArrayList<>(page.path("items").values());
    while (page.path("metadata").has("continue")) {
      page = api.get(CONFIG_MAPS + "?limit=5&continue=" + page.at("/metadata/continue").asString());
      listed.addAll(page.path("items").values());
    }
    assertEquals(expected, listed);
    try (Stream<JsonNode> events = api.watch(CONFIG_MAPS, version)) {
      JsonNode first = events.findFirst().orElseThrow(() -> new AssertionError("a silent watch"));
      assertEquals("ADDED", first.path("type").asString(), first::toString);
      assertEquals("written-on-the-copy", first.at("/object/metadata/name").asString());
    }
  }

  private static void awaitEqualKeys(Site primary, Site copy) {
    eventually(
        "the copy has the primary's keys",
        () -> assertEquals(registry(primary).keySet(), registry(copy).keySet()));
  }

  private static Map<Key, Stored> stored(Site site) throws IOException {
    Map<Key, Stored> stored = new TreeMap<>();
    for (KeyValue pair : registry(site).values()) {
      long seconds = pair.lease() == 0 ? 0 : site.client().leaseSeconds(pair.lease());
      stored.put(pair.key(), new Stored(pair.value().hashCode(), pair.lease(), seconds));
    }
    return stored;
  }

  /**
   * Returns the Kubernetes keys, except Lease objects, because the API server renews its own every
   * few seconds.
   */
  private static Map<Key, KeyValue> registry(Site site) throws IOException {
    Map<Key, KeyValue> keys = site.keys("/registry/");
    keys.keySet().removeIf(key -> key.startsWith(Key.of("/registry/leases/")));
    return keys;
  }

  private static List<JsonNode> objects(KubeApiServer api) throws Exception {
    List<JsonNode> objects = new ArrayList<>();
    for (String collection : List.of(CONFIG_MAPS, SECRETS, EVENTS, ORDERS, DEFINITIONS, ROLES)) {
      for (JsonNode object : api.get(collection).path("items")) {
        ((ObjectNode) object.path("metadata")).remove("resourceVersion");
        objects.add(object);
      }
    }
    return objects;
  }

  private static long compactedRevision(Site site) throws IOException {
    return Long.parseLong(site.get("compact_rev_key").orElseThrow().text());
  }

  private static String status(Site site) {
    return CommandResult.mallard("mirror", "status", site.ledger()).output();
  }

  private static long versionOf(JsonNode object) {
    return Long.parseLong(object.at("/metadata/resourceVersion").asString());
  }

  private static String object(String name, String furtherFields) {
    return "{\"metadata\": {\"name\": \"" + name + "\"}" + furtherFields + "}";
  }
}
