package dev.mallard.testnet.scenarios.etcd;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.cli.client.NodeFigures;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.stake.Epoch;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A disaster recovery demo. It mirrors a cluster while machines fail, kills the whole primary,
 * promotes the copy, and brings the old primary back as the new copy.
 */
public final class MirrorDemo extends TwoClusterScenario {
  /**
   * The ledger options for this demo's network. They enable authentication, so that the copy can
   * reject its clients' writes.
   */
  public static final NetworkPlan.LedgerOptions LEDGERS =
      new NetworkPlan.LedgerOptions(Protection.ENCRYPTED, /* hasLogin= */ true);

  private static final String PRIMARY_PREFIX = "app/";
  private static final String COPY_PREFIX = "backup/app/";
  private static final int RECORDS_PER_SECOND = 500;
  private static final int MANY_KEYS = 3_000;
  private static final long LEASE_SECONDS = 3_600;

  /** Creates the demo for a network that was started with {@link #LEDGERS}. */
  public MirrorDemo(LocalNetwork network, ProgressView view) throws IOException {
    super(network, view, new Scorecard());
  }

  @Override
  void run() throws IOException {
    addUser(primary, PRIMARY_PREFIX);
    addUser(copy, COPY_PREFIX);
    primary.client().commit(largeTransaction("old/"));
    mallard(
            "mirror",
            "start",
            "--primary",
            primary,
            "--copy",
            copy,
            "--prefix",
            PRIMARY_PREFIX + "=" + COPY_PREFIX)
        .orThrow();
    primary.awaitReady();
    copy.awaitReady();
    network.await("a complete snapshot", () -> copy.isCopyOf(primary));
    primary.flush(PRIMARY_PREFIX, copy, COPY_PREFIX);
    checkSameKeys("existing keys are copied");
    report.check("the copy refuses writes", !mayWrite(copy, COPY_PREFIX), "tested as user app");
    long primaryFrom = primary.revision();
    long copyFrom = copy.revision();
    long lease;
    try (EtcdTraffic traffic =
        new EtcdTraffic(primary, PRIMARY_PREFIX + "records/", copy, COPY_PREFIX + "records/")) {
      view.onStep("writing " + RECORDS_PER_SECOND + " records of 1 KB per second");
      traffic.write(1, 10, 1_000, RECORDS_PER_SECOND);
      network.await("the first records", traffic.caughtUp(2 * RECORDS_PER_SECOND));
      EtcdTraffic.Measurement faultFree = traffic.measure(Duration.ofSeconds(3));
      report.figure(
          "mirrored rate, with " + RECORDS_PER_SECOND + " records/s written",
          faultFree.recordsPerSecond(),
          "records/s");
      report.lag("without faults", faultFree.lag());
      lease = writeEdgeCases();
      killMachines(traffic);
      report.figure(
          "longest lag during machine failures",
          (double) traffic.takeMeasurement().lag().max(),
          "ms");
      status();
      view.onStep("kill -9: the rest of the primary, during writes");
      for (int machine : primary.machines()) {
        primary.kill(machine);
      }
    }
    promote(lease);
    checkHistories(primaryFrom, copyFrom);
    failBack();
  }

  /** Creates the etcd user {@code app}, with read and write permission under the given prefix. */
  private static void addUser(EtcdCluster cluster, String prefix) throws IOException {
    for (String arguments :
        List.of(
            "user add " + asApp(cluster).getUserInfo(),
            "role add app",
            "role grant-permission app --prefix readwrite " + prefix,
            "user grant-role app app")) {
      CommandResult.run(cluster.ctl(arguments)).orThrow();
    }
  }

  private static URI asApp(EtcdCluster cluster) {
    return URI.create(cluster.ledger().replace("//root:", "//app:"));
  }

  private static Transaction largeTransaction(String folder) {
    Transaction writes = new Transaction();
    IntStream.range(0, MANY_KEYS)
        .forEach(i -> writes.put(Key.of(PRIMARY_PREFIX + folder + i), "value " + i));
    return writes;
  }

  /**
   * Writes edge cases to the primary: a large value, a large transaction, deletions and leases.
   * Returns the id of a lease that outlasts the demo.
   */
  private long writeEdgeCases() throws IOException {
    view.onStep(
        "also writing: a value of 1.5 MB, "
            + MANY_KEYS
            + " keys in one transaction, deletions, leases");
    EtcdClient client = primary.client();
    primary.put(PRIMARY_PREFIX + "large", "x".repeat(1_500_000));
    client.commit(largeTransaction("many/"));
    client.commit(new Transaction().delete(KeyRange.below(Key.of(PRIMARY_PREFIX + "old/"))));
    for (int i = 0; i < 20; i++) {
      primary.put(PRIMARY_PREFIX + "counter", Integer.toString(i));
    }
    long lasting = client.grant(0, LEASE_SECONDS);
    client.commit(
        new Transaction()
            .put(Key.of(PRIMARY_PREFIX + "lock"), Bytes.of(1), lasting)
            .put(Key.of(PRIMARY_PREFIX + "brief"), Bytes.of(1), client.grant(0, 5)));
    return lasting;
  }

  /**
   * Kills one etcd member and its bridge node in each cluster, restarts them in the copy, and
   * replaces them in the primary. It then kills a second member of the primary. In a cluster of
   * three, mirroring then depends on the replacement, which joined after the ledger's first blocks
   * were written.
   */
  private void killMachines(EtcdTraffic traffic) throws IOException {
    int lost = primary.machines().getLast();
    int down = copy.machines().getLast();
    view.onStep("kill -9: members " + primary.name(lost) + " and " + copy.name(down));
    network.killChainNode(primary.side(), lost);
    network.killChainNode(copy.side(), down);
    network.await("records to arrive after the kills", traffic.caughtUp(2 * RECORDS_PER_SECOND));
    view.onStep("kill -9: their nodes too");
    primary.kill(lost);
    copy.kill(down);
    view.onStep(
        copy.name(down) + " restarts; a new member with a new key replaces " + primary.name(lost));
    network.restartChainNode(copy.side(), down);
    network.restartNode(copy.side(), down);
    network.replaceMember(
        primary.side(), lost, primary.machines().getFirst(), LEDGERS.protection());
    primary.awaitReady();
    Epoch epoch = primary.ledgerClient().table().table().epoch();
    network.await("records of the new epoch", traffic.caughtUp(RECORDS_PER_SECOND));
    report.check(
        "a membership change starts a new epoch",
        epoch.number() > 1
            && copy.ledgerClient().link(primary.state().id()).believed().epoch().equals(epoch),
        "the copy trusts epoch " + epoch);
    view.onStep("kill -9: member and node " + primary.name(primary.machines().get(1)));
    primary.kill(primary.machines().get(1));
    network.await("records to arrive through the new member", traffic.caughtUp(RECORDS_PER_SECOND));
    network.await("a lease to expire", () -> primary.get(PRIMARY_PREFIX + "brief").isEmpty());
    network.await("the mirror to catch up", traffic.caughtUp(RECORDS_PER_SECOND));
  }

  private void promote(long lease) throws IOException {
    long begin = System.nanoTime();
    mallard("mirror", "promote", copy, "--accept=unfenced-primary,resumed-watches").orThrow();
    report.check(
        "the promoted copy accepts writes", mayWrite(copy, COPY_PREFIX), "tested as user app");
    report.figure(
        "recovery time: from the command to the first write",
        (System.nanoTime() - begin) / 1e9,
        "s");

    long applied = copy.ledgerClient().link(primary.state().id()).accepted().bundles();
    long held =
        copy.state().nodes().stream()
            .flatMap(node -> network.api(node).figures().stream())
            .flatMap(node -> node.destinations().stream())
            .mapToLong(NodeFigures.Destination::held)
            .max()
            .orElse(0);
    report.check(
        "every bundle that reached the copy's nodes is applied",
        held == applied,
        applied + " of " + held + " bundles");
    long leaseOnCopy =
        copy.client().get(Key.of(COPY_PREFIX + "lock")).map(KeyValue::lease).orElse(0L);
    report.check(
        "leases are preserved",
        leaseOnCopy == lease && copy.client().leaseSeconds(lease) == LEASE_SECONDS,
        "with their ids and TTLs");
  }

  /**
   * Checks that the copy's history equals the primary's, up to the last write that was mirrored
   * before the primary was killed. The copy's last two writes are ignored, because they were not
   * mirrored: making the copy the new primary attached a key to its lease, and then a client wrote
   * a key.
   */
  private void checkHistories(long primaryFrom, long copyFrom) throws IOException {
    view.onStep("restarting the primary's members from their disks, and comparing both histories");
    network.resumeChain(primary.side());
    History made = History.of(primary, PRIMARY_PREFIX, primaryFrom);
    History arrived = History.of(copy, COPY_PREFIX, copyFrom);
    int copied = arrived.writes().size() - 2;
    int lost = made.writes().size() - copied;
    report.checkSame(
        "up to the recovery point",
        made.writes().subList(0, Math.min(copied, made.writes().size())),
        arrived.writes().subList(0, copied));
    report.check(
        "no transaction was partially applied",
        arrived.revisionEnds().stream()
            .allMatch(end -> end > copied || made.revisionEnds().contains(end)),
        "in " + arrived.revisionEnds().size() + " revisions of the copy");
    report.check(
        "status reports the number of lost changes",
        Pattern.compile("never copied +" + lost + " changes").matcher(status()).find(),
        lost + " changes");
    report.figure("recovery point: lost with the primary", lost, "records");
  }

  private void failBack() throws IOException {
    for (int machine : primary.machines()) {
      network.restartNode(primary.side(), machine);
    }
    mallard(
            "mirror",
            "start",
            "--primary",
            copy,
            "--copy",
            primary,
            "--overwrite=" + primary.state().id().value())
        .orThrow();
    primary.awaitReady();
    network.await("a complete snapshot", () -> primary.isCopyOf(copy));
    copy.flush(COPY_PREFIX, primary, PRIMARY_PREFIX);
    checkSameKeys("the old primary has become the copy");
    report.check(
        "the old primary refuses writes", !mayWrite(primary, PRIMARY_PREFIX), "tested as user app");
  }

  private String status() {
    return mallard("mirror", "status", primary, copy).output();
  }

  private void checkSameKeys(String name) throws IOException {
    List<History.Write> keys = History.keys(primary, PRIMARY_PREFIX);
    report.check(
        name,
        keys.size() > MANY_KEYS && keys.equals(History.keys(copy, COPY_PREFIX)),
        keys.size() + " keys");
  }

  private static boolean mayWrite(EtcdCluster cluster, String prefix) throws IOException {
    try (EtcdClient app = new EtcdClient(asApp(cluster))) {
      return app.commit(new Transaction().put(Key.of(prefix + "client"), "hello")).isPresent();
    } catch (EtcdException refused) {
      if (!refused.says("permission denied")) {
        throw refused;
      }
      return false;
    }
  }
}
