package dev.mallard.testnet.etcd;

import dev.mallard.certify.Protection;
import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.client.NodeFigures;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.StartFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A mirror while machines die, then a disaster, the switch to the copy, and the old primary's
 * return.
 */
public final class MirrorDemo {
  private static final String HERE = "app/";
  private static final String THERE = "backup/app/";
  private static final int RECORDS_A_SECOND = 500;
  private static final int MANY_KEYS = 3_000;
  private static final long LEASE_SECONDS = 3_600;

  private final EtcdNetwork network;
  private final EtcdCluster primary;
  private final EtcdCluster copy;
  private final EtcdReport report = new EtcdReport();

  /** Starts two clusters and their nodes. */
  public MirrorDemo(EtcdNetwork network) throws IOException, StartFailedException {
    this.network = network;
    this.primary = new EtcdCluster(network, 1);
    this.copy = new EtcdCluster(network, 2);
    primary.enableAuth(HERE);
    copy.enableAuth(THERE);
    primary.startNodes(copy.contacts(), Protection.ENCRYPTED);
    copy.startNodes(primary.contacts(), Protection.ENCRYPTED);
  }

  /** Plays it. */
  public EtcdReport run() throws IOException, StartFailedException {
    primary.client().commit(many("old/"));
    network.show(
        "mirror start --primary 1 --copy 2 --prefix " + HERE + "=" + THERE,
        EtcdNetwork.mallard(
            "mirror",
            "start",
            "--primary",
            primary.ledger(),
            "--copy",
            copy.ledger(),
            "--prefix",
            HERE + "=" + THERE));
    primary.awaitReady();
    copy.awaitReady();
    primary.flush(HERE, copy, THERE);
    checkSameKeys("what was there before is copied");
    report.check("the copy refuses writes", !mayWrite(copy, THERE), "of user app");
    long primaryFrom = primary.revision();
    long copyFrom = copy.revision();
    long lease;
    try (Traffic traffic = new Traffic(primary, HERE + "records/", copy, THERE + "records/")) {
      network.say("writing " + RECORDS_A_SECOND + " records of 1 KB a second");
      traffic.write(1, 10, 1_000, RECORDS_A_SECOND);
      network.await("the first records", traffic.caughtUp(2 * RECORDS_A_SECOND));
      Traffic.Measured calm = traffic.measure(Duration.ofSeconds(3));
      report.figure(
          "mirrored, of " + RECORDS_A_SECOND + " offered", calm.recordsASecond(), "records/s");
      report.lag("in calm", calm.lag());
      lease = writeUnusual();
      killMachines(traffic);
      report.figure(
          "longest lag while machines died", (double) traffic.measured().lag().max(), "ms");
      status();
      network.say("kill -9: all that is left of the primary, while it is written to");
      primary.machines().forEach(EtcdCluster.Machine::kill);
    }
    promote(lease);
    checkHistories(primaryFrom, copyFrom);
    failBack();
    return report;
  }

  private static Transaction many(String folder) {
    Transaction writes = new Transaction();
    IntStream.range(0, MANY_KEYS).forEach(i -> writes.put(Key.of(HERE + folder + i), "value " + i));
    return writes;
  }

  /** Returns a lease that lasts. */
  private long writeUnusual() throws IOException {
    network.say(
        "also: a value of 1.5 MB, " + MANY_KEYS + " keys in one transaction, deletions, leases");
    EtcdClient client = primary.client();
    primary.put(HERE + "large", "x".repeat(1_500_000));
    client.commit(many("many/"));
    client.commit(new Transaction().delete(KeyRange.below(Key.of(HERE + "old/"))));
    for (int i = 0; i < 20; i++) {
      primary.put(HERE + "counter", Integer.toString(i));
    }
    long lasting = client.grant(0, LEASE_SECONDS);
    client.commit(
        new Transaction()
            .put(Key.of(HERE + "lock"), Bytes.of(1), lasting)
            .put(Key.of(HERE + "brief"), Bytes.of(1), client.grant(0, 5)));
    return lasting;
  }

  /**
   * With three members, in the end nothing crosses without the newcomer, which has never seen the
   * first blocks.
   */
  private void killMachines(Traffic traffic) throws IOException, StartFailedException {
    EtcdCluster.Machine lost = primary.machines().getLast();
    EtcdCluster.Machine away = copy.machines().getLast();
    network.say("kill -9: members " + lost.name() + " and " + away.name());
    lost.killMember();
    away.killMember();
    network.await("records without them", traffic.caughtUp(2 * RECORDS_A_SECOND));
    network.say("kill -9: their nodes too");
    lost.kill();
    away.kill();
    network.say(away.name() + " comes back; a new member with a new key replaces " + lost.name());
    away.restart();
    primary.replace(lost);
    primary.awaitReady();
    Epoch epoch = primary.ask(desk -> desk.table().table().epoch());
    network.await("records of the new epoch", traffic.caughtUp(RECORDS_A_SECOND));
    report.check(
        "a change of members is an epoch",
        epoch.number() > 1
            && copy.ask(desk -> desk.link(new RsmId(primary.id())).believed().epoch())
                .equals(epoch),
        "the copy trusts epoch " + epoch);
    network.say("kill -9: member and node " + primary.machines().get(1).name());
    primary.machines().get(1).kill();
    network.await("records by way of the newcomer", traffic.caughtUp(RECORDS_A_SECOND));
    network.await("a lease to end", () -> primary.get(HERE + "brief").isEmpty());
    network.await("the mirror to catch up", traffic.caughtUp(RECORDS_A_SECOND));
  }

  private void promote(long lease) throws IOException {
    long begin = System.nanoTime();
    String said = EtcdNetwork.mallard("mirror", "promote", copy.ledger());
    report.check("the promoted copy takes writes", mayWrite(copy, THERE), "of user app");
    report.figure(
        "recovery time: from the command to the first write",
        (System.nanoTime() - begin) / 1e9,
        "s");
    network.show("mirror promote 2", said);
    long applied = copy.ask(desk -> desk.link(new RsmId(primary.id())).accepted().bundles());
    long held =
        copy.machines().stream()
            .flatMap(machine -> machine.api().figures().stream())
            .flatMap(node -> node.destinations().stream())
            .mapToLong(NodeFigures.Destination::held)
            .max()
            .orElse(0);
    report.check(
        "all that had reached the copy's nodes is applied",
        held == applied,
        applied + " of " + held + " bundles");
    long leaseThere = copy.client().get(Key.of(THERE + "lock")).map(KeyValue::lease).orElse(0L);
    report.check(
        "leases go on",
        leaseThere == lease && copy.client().leaseSeconds(lease) == LEASE_SECONDS,
        "with their ids and times");
  }

  /** The last two writes of the copy are its own: the lease's, and the first of a client. */
  private void checkHistories(long primaryFrom, long copyFrom)
      throws IOException, StartFailedException {
    network.say("the primary's disks are found: comparing both histories");
    primary.startMembers();
    History made = History.of(primary, HERE, primaryFrom);
    History arrived = History.of(copy, THERE, copyFrom);
    int copied = arrived.writes().size() - 2;
    int lost = made.writes().size() - copied;
    report.checkSame(
        "up to the recovery point",
        made.writes().subList(0, Math.min(copied, made.writes().size())),
        arrived.writes().subList(0, copied));
    report.check(
        "no transaction was torn",
        arrived.ends().stream().allMatch(end -> end > copied || made.ends().contains(end)),
        "in " + arrived.ends().size() + " revisions of the copy");
    report.check(
        "status counts what was lost",
        Pattern.compile("never copied +" + lost + " changes").matcher(status()).find(),
        lost + " changes");
    report.figure("recovery point: lost with the primary", lost, "records");
  }

  private void failBack() throws IOException, StartFailedException {
    for (EtcdCluster.Machine machine : primary.machines()) {
      machine.startNode();
    }
    network.show(
        "mirror start --primary 2 --copy 1 --overwrite",
        EtcdNetwork.mallard(
            "mirror",
            "start",
            "--primary",
            copy.ledger(),
            "--copy",
            primary.ledger(),
            "--overwrite"));
    primary.awaitReady();
    network.await(
        "a whole snapshot",
        () ->
            primary.ask(desk ->
                SharingStatus.of(
                        new Sharing((EtcdLedger) desk.ledger(), desk, new RsmId(copy.id())), 1)
                    .trouble()
                    .isEmpty()));
    copy.flush(THERE, primary, HERE);
    checkSameKeys("the old primary is back as the copy");
    report.check("it refuses writes", !mayWrite(primary, HERE), "of user app");
  }

  private String status() {
    String said = EtcdNetwork.attempt("mirror", "status", primary.ledger(), copy.ledger()).output();
    network.show("mirror status 1 2", said);
    return said;
  }

  private void checkSameKeys(String name) throws IOException {
    List<History.Write> keys = History.keys(primary, HERE);
    report.check(
        name,
        keys.size() > MANY_KEYS && keys.equals(History.keys(copy, THERE)),
        keys.size() + " keys");
  }

  private static boolean mayWrite(EtcdCluster cluster, String prefix) throws IOException {
    try {
      return cluster
          .first()
          .login("app")
          .commit(new Transaction().put(Key.of(prefix + "client"), "hello"))
          .isPresent();
    } catch (EtcdException refused) {
      if (!refused.says("permission denied")) {
        throw refused;
      }
      return false;
    }
  }
}
