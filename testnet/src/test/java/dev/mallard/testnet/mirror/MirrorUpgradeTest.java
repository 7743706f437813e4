package dev.mallard.testnet.mirror;

import static dev.mallard.testnet.mirror.Operator.eventually;
import static dev.mallard.testnet.mirror.Operator.link;
import static dev.mallard.testnet.mirror.Operator.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdWatch;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests a rolling upgrade, during writes, of a mirror that a released version has set up. Each
 * write must be applied once. Old and new nodes must replicate payloads to each other, and one node
 * is rolled back.
 */
@Tag("system")
final class MirrorUpgradeTest {
  private static final String BLOCKS = "mallard/blocks/";
  private static final String SWITCH = "digestsFromBlock";
  private static final String BULK = "bulk/";
  private static final int TIMEOUT_RETRIES = 3;

  /**
   * The number of further writes that must reach the copy after each step of a test. They take long
   * enough for the leader to write several ledger blocks.
   */
  private static final int WRITES_PER_STATE = 12;

  /**
   * After an upgrade, ledger blocks must hold no payloads, and the mirror must survive three faults
   * on the primary: a killed leader, one wiped data folder, and the wiping of all data folders.
   */
  @Test
  @Tag("daily")
  void lostPayloadsAreRecoveredAfterAnUpgrade(@TempDir Path temp) throws Exception {
    ReleasedProgram.NEWEST.ensureBuilt();
    NetworkFolder folder = new NetworkFolder(temp);
    int port = FreePorts.range(4 * Site.HOST_PORTS);
    try (Site primary = new Site(folder, 1, 3, port);
        Site copy = new Site(folder, 2, 1, port + 3 * Site.HOST_PORTS)) {
      startReleasedMirror(ReleasedProgram.NEWEST, primary, copy);
      try (SteadyWriter writer = new SteadyWriter(primary.client())) {
        upgrade(primary, copy, writer);
        assertValuesLeaveTheLedger(primary);
        killLeader(primary, copy, writer);
        emptyOneDataFolder(primary, copy, writer);
      }
      assertEachWriteIsAppliedOnce(primary, copy);
      loseAllPayloads(primary, copy);
    }
  }

  /**
   * The ledger holds only digests, and the nodes keep the payloads on their disks. With two nodes
   * on the primary, both must store each payload, so the released and the current version have to
   * exchange payloads.
   */
  @Test
  void releasedAndCurrentNodesShareALedgerOfDigests(@TempDir Path temp) throws Exception {
    ReleasedProgram release = ReleasedProgram.NEWEST;
    release.ensureBuilt();
    NetworkFolder folder = new NetworkFolder(temp);
    int port = FreePorts.range(3 * Site.HOST_PORTS);
    try (Site primary = new Site(folder, 1, 2, port);
        Site copy = new Site(folder, 2, 1, port + 2 * Site.HOST_PORTS)) {
      startReleasedMirror(release, primary, copy);
      try (SteadyWriter writer = new SteadyWriter(primary.client())) {
        upgrade(primary, copy, writer);
        Site.Host rolledBack = awaitLeader(primary);
        rolledBack.stopNode();
        rolledBack.startReleasedNode(release);
        hostsOf(primary, copy).forEach(Site.Host::awaitReady);
        awaitFurtherWrites(copy, writer);
      }
      assertEachWriteIsAppliedOnce(primary, copy);
      sendFullBatchesAndPages(release, primary, copy);
    }
  }

  /**
   * Sends a backlog from current nodes to a copy that runs a past release, first as changes and
   * then as a snapshot. The many small keys fill a batch of changes and a snapshot page to their
   * maximum number of keys. The large keys fill a batch to its maximum size.
   */
  private static void sendFullBatchesAndPages(ReleasedProgram release, Site primary, Site copy)
      throws Exception {
    primary.stopNodes();
    copy.stopNodes();
    copy.hosts().getFirst().startReleasedNode(release);
    for (int first = 0; first < 12_000; first += 1_000) {
      Transaction writes = new Transaction();
      for (int index = first; index < first + 1_000; index++) {
        writes.put(Key.of(BULK + index), "v");
      }
      primary.client().commit(writes);
    }
    for (int index = 0; index < 30; index++) {
      primary
          .client()
          .commit(new Transaction().put(Key.of(BULK + "large" + index), "v".repeat(102_800)));
    }
    primary.startNodes();
    awaitBulkKeys(primary, copy);

    copy.client().commit(new Transaction().delete(KeyRange.below(Key.of(BULK))));
    mallard(
        "mirror", "start", "--primary", primary.ledger(), "--copy", copy.ledger(), "--unfenced");
    awaitBulkKeys(primary, copy);
  }

  private static void awaitBulkKeys(Site primary, Site copy) throws IOException {
    KeyRange bulk = KeyRange.below(Key.of(BULK));
    long count = primary.client().range(bulk, 1, EtcdClient.NOW).count();
    eventually(
        "the backlog arrives",
        () -> assertEquals(count, copy.client().range(bulk, 1, EtcdClient.NOW).count()));
    Map<Key, KeyValue> copied = copy.keys(BULK);
    primary.keys(BULK).forEach((key, pair) -> assertEquals(pair.value(), copied.get(key).value()));
  }

  private static void startReleasedMirror(ReleasedProgram release, Site primary, Site copy)
      throws Exception {
    for (Site site : List.of(primary, copy)) {
      site.startMembers();
      for (Site.Host host : site.hosts()) {
        runAgainstEtcd(release, host.initCommand(site.equals(primary) ? copy : primary));
        host.startReleasedNode(release);
      }
    }
    primary.awaitFirstEpoch();
    copy.awaitFirstEpoch();
    runAgainstEtcd(
        release,
        "mirror",
        "start",
        "--primary",
        primary.ledger(),
        "--copy",
        copy.ledger(),
        "--unfenced");
    eventually(
        "the snapshot is complete",
        () -> assertTrue(link(copy).at("/sharing/receivedRevision").asLong(0) > 0));
    awaitSwitch(primary, copy);
  }

  /**
   * Runs a released command that may be repeated, and asserts that it succeeds. A release gives
   * etcd 8 s to answer, which includes loading the TLS classes into a new JVM. A busy machine can
   * need longer, so the command is repeated after that timeout, and after no other failure.
   */
  private static void runAgainstEtcd(ReleasedProgram release, String... arguments)
      throws IOException {
    CommandResult result = CommandResult.run(release.command(arguments));
    for (int retry = 0; retry < TIMEOUT_RETRIES && isEtcdTimeout(result); retry++) {
      result = CommandResult.run(release.command(arguments));
    }
    assertTrue(result.isSuccess(), result::output);
  }

  private static boolean isEtcdTimeout(CommandResult result) {
    return !result.isSuccess() && result.output().contains("etcd's client port: timeout");
  }

  private static void upgrade(Site primary, Site copy, SteadyWriter writer) throws Exception {
    awaitFurtherWrites(copy, writer);
    for (Site.Host host : hostsOf(primary, copy)) {
      host.stopNode();
      host.startNode();
      host.awaitReady();
      awaitFurtherWrites(copy, writer);
    }
  }

  private static void awaitSwitch(Site primary, Site copy) {
    for (Site site : List.of(primary, copy)) {
      eventually("the ledger switches", () -> assertTrue(link(site).path(SWITCH).asLong(0) > 0));
    }
  }

  private static void assertEachWriteIsAppliedOnce(Site primary, Site copy) throws IOException {
    awaitEqualValues(primary, copy);
    assertEquals(
        listing(primary, KeyValue::version),
        listing(copy, KeyValue::version),
        "each write is applied exactly once");
  }

  /**
   * Asserts that the written values appear in no ledger block since the switch to format 2, which
   * holds only digests. Blocks are read from etcd's history, to include pruned ones.
   */
  private static void assertValuesLeaveTheLedger(Site primary) throws IOException {
    long switchedAt = link(primary).path(SWITCH).asLong();
    long newest = primary.get("mallard/newest").orElseThrow().version();
    List<KeyValue> blocks = new ArrayList<>();
    try (EtcdWatch watch = primary.client().watch(KeyRange.below(Key.of(BLOCKS)), 1)) {
      while (blocks.size() < newest) {
        KeyValue block = watch.take();
        if (!block.isDeleted()) {
          blocks.add(block);
        }
      }
    }
    List<KeyValue> after = blocks.subList((int) switchedAt - 1, blocks.size());

    assertEquals(List.of(2), versionsOf(after));
    assertFalse(after.stream().anyMatch(block -> block.text().contains(SteadyWriter.MARKER)));
  }

  private static void killLeader(Site primary, Site copy, SteadyWriter writer) throws Exception {
    Site.Host leader = awaitLeader(primary);
    leader.killNode();
    awaitFurtherWrites(copy, writer);
    leader.startNode();
    leader.awaitReady();
  }

  /**
   * Wipes the leader's data folder. The leader is chosen because it is the first to hold each
   * payload.
   */
  private static void emptyOneDataFolder(Site primary, Site copy, SteadyWriter writer)
      throws Exception {
    Site.Host leader = awaitLeader(primary);
    leader.killNode();
    NetworkFolder.deleteTree(leader.nodeData());
    leader.startNode();
    leader.awaitReady();
    awaitFurtherWrites(copy, writer);
  }

  private static void loseAllPayloads(Site primary, Site copy) throws Exception {
    copy.stopNodes();
    long inFlight =
        primary
            .client()
            .commit(
                new Transaction()
                    .put(Key.of(SteadyWriter.PREFIX + "in-flight"), "created")
                    .put(Key.of(SteadyWriter.PREFIX + 1), "changed")
                    .delete(KeyRange.of(Key.of(SteadyWriter.PREFIX + 2))))
            .orElseThrow();
    eventually(
        "the ledger has the digest",
        () -> assertTrue(link(primary).at("/sharing/sentRevision").asLong() >= inFlight));
    primary.stopNodes();
    assertTrue(
        primary.hosts().stream().anyMatch(h -> Files.exists(h.nodeData().resolve("payloads"))));
    for (Site.Host host : primary.hosts()) {
      NetworkFolder.deleteTree(host.nodeData());
    }
    primary.startNodes();
    copy.startNodes();

    awaitEqualValues(primary, copy);
    primary.client().commit(new Transaction().put(Key.of(SteadyWriter.PREFIX + "last"), "created"));
    awaitEqualValues(primary, copy);
    mallard("mirror", "verify", primary.ledger(), copy.ledger());
    hostsOf(primary, copy).forEach(Site.Host::awaitReady);
  }

  private static List<Site.Host> hostsOf(Site primary, Site copy) {
    return Stream.concat(primary.hosts().stream(), copy.hosts().stream()).toList();
  }

  private static Site.Host awaitLeader(Site site) {
    AtomicReference<Site.Host> leader = new AtomicReference<>();
    eventually("a node leads", () -> leader.set(site.leader().orElseThrow()));
    return leader.get();
  }

  private static void awaitFurtherWrites(Site copy, SteadyWriter writer) {
    String key = SteadyWriter.PREFIX + (writer.written() + WRITES_PER_STATE);
    eventually(key + " arrives", () -> assertTrue(copy.get(key).isPresent()));
  }

  private static void awaitEqualValues(Site primary, Site copy) {
    eventually(
        "the copy converges",
        () -> assertEquals(listing(primary, KeyValue::text), listing(copy, KeyValue::text)));
  }

  private static List<String> listing(Site site, Function<KeyValue, Object> property)
      throws IOException {
    return site.keys(SteadyWriter.PREFIX).values().stream()
        .map(pair -> pair.key() + "=" + property.apply(pair))
        .toList();
  }

  private static List<Integer> versionsOf(List<KeyValue> blocks) {
    return blocks.stream().map(MirrorUpgradeTest::versionOf).distinct().toList();
  }

  /**
   * Returns a block's format version. It is read from the JSON header before the block's first tab.
   */
  private static int versionOf(KeyValue block) {
    return JsonMapper.shared().readTree(block.text().split("\t", 2)[0]).path("version").asInt(1);
  }
}
