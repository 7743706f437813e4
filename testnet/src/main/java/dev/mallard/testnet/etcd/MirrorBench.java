package dev.mallard.testnet.etcd;

import dev.mallard.certify.Protection;
import dev.mallard.testnet.localnet.ChildProcess;
import dev.mallard.testnet.localnet.StartFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The mirror beside etcd's own {@code make-mirror}, and beside what a cluster takes from clients,
 * with values of 1 KB. Clients, six members and six nodes share this machine.
 */
public final class MirrorBench {
  private static final int VALUE_BYTES = 1_000;
  private static final int TOGETHER = 100;
  private static final int CLIENTS = 32;
  private static final Duration EACH = Duration.ofSeconds(8);

  private final EtcdNetwork network;
  private final Protection protection;
  private final EtcdCluster primary;
  private final EtcdCluster copy;
  private final EtcdReport report = new EtcdReport();

  /** Starts two clusters. */
  public MirrorBench(EtcdNetwork network, Protection protection)
      throws IOException, StartFailedException {
    this.network = network;
    this.protection = protection;
    this.primary = new EtcdCluster(network, 1);
    this.copy = new EtcdCluster(network, 2);
  }

  /** Records a second, where clients write one at a time, and many together. */
  private record Rates(double single, double together) {}

  /** Measures. */
  public EtcdReport run() throws IOException, StartFailedException {
    Rates direct = rates("one cluster alone", copy, "direct/");
    ChildProcess makeMirror =
        network.start(
            "make-mirror", primary.ctl("make-mirror --prefix theirs/ " + copy.first().address()));
    primary.flush("theirs/", copy, "theirs/");
    Rates theirs = rates("make-mirror", primary, "theirs/records/");
    makeMirror.killNow();
    primary.startNodes(copy.contacts(), protection);
    copy.startNodes(primary.contacts(), protection);
    EtcdNetwork.mallard(
        "mirror",
        "start",
        "--primary",
        primary.ledger(),
        "--copy",
        copy.ledger(),
        "--prefix=ours/",
        "--unfenced");
    primary.flush("ours/", copy, "ours/");
    primary.awaitReady();
    copy.awaitReady();
    Rates ours = rates("Mallard", primary, "ours/records/");
    report.figure("Mallard / make-mirror, single writes", ours.single() / theirs.single(), "");
    report.figure("Mallard / make-mirror, transactions", ours.together() / theirs.together(), "");
    report.figure(
        "Mallard / one cluster alone, single writes", ours.single() / direct.single(), "");
    report.figure(
        "Mallard / one cluster alone, transactions", ours.together() / direct.together(), "");
    strain(ours.together());
    return report;
  }

  private Rates rates(String who, EtcdCluster from, String prefix) throws IOException {
    network.say(who);
    try (Traffic traffic = new Traffic(from, prefix, copy, prefix)) {
      Rates rates = new Rates(flatOut(traffic, CLIENTS, 1), flatOut(traffic, 2, TOGETHER));
      report.figure(who + ": " + CLIENTS + " clients, single writes", rates.single(), "records/s");
      report.figure(who + ": transactions of " + TOGETHER, rates.together(), "records/s");
      return rates;
    }
  }

  private double flatOut(Traffic traffic, int clients, int records) throws IOException {
    traffic.write(clients, records, VALUE_BYTES, Traffic.FLAT_OUT);
    traffic.measure(EACH.dividedBy(2));
    double rate = traffic.measure(EACH).recordsASecond();
    traffic.stop();
    network.await("the changes in flight", traffic.caughtUp(0));
    return rate;
  }

  private void strain(double full) throws IOException {
    long primaryFrom = primary.revision();
    long copyFrom = copy.revision();
    try (Traffic traffic = new Traffic(primary, "ours/more/", copy, "ours/more/")) {
      network.say("at half of that");
      Duration before = nodesTime();
      traffic.write(1, TOGETHER, VALUE_BYTES, Math.max(1, (int) full / 2));
      report.lag("at half of Mallard's transactions", traffic.measure(EACH).lag());
      report.figure(
          "processor time of all six nodes then",
          nodesTime().minus(before).toNanos() / 1e3 / traffic.arrived(),
          "us/record");
      network.say("kill -9: a member and its node on each side");
      primary.machines().getLast().kill();
      copy.machines().getLast().kill();
      network.await("records without them", traffic.caughtUp(TOGETHER));
      report.figure(
          "with a member and a node dead on each side / with all",
          flatOut(traffic, 2, TOGETHER) / full,
          "");
    }
    primary.flush("ours/", copy, "ours/");
    report.checkSame(
        "while they died",
        History.of(primary, "ours/", primaryFrom).writes(),
        History.of(copy, "ours/", copyFrom).writes());
  }

  private Duration nodesTime() {
    return Stream.of(primary, copy)
        .flatMap(cluster -> cluster.machines().stream())
        .map(EtcdCluster.Machine::nodeTime)
        .reduce(Duration.ZERO, Duration::plus);
  }
}
