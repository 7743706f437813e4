package dev.mallard.testnet.robustness;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.etcd.share.Promotion;
import dev.mallard.chain.etcd.share.RecoveryPoint;
import dev.mallard.chain.etcd.share.Sharing;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Runs one {@link Plan} on two new clusters, and checks the mirror's guarantees. */
final class Scenario implements AutoCloseable {
  /**
   * The risks that every promotion of the copy accepts. The old primary cannot be fenced off,
   * because the clusters have no authentication. Differing keys are accepted because the oracle
   * checks each key itself.
   */
  private static final Set<Promotion.Risk> UNFENCED =
      Set.of(Promotion.Risk.UNFENCED_PRIMARY, Promotion.Risk.DIFFERING_KEYS);

  private static final Duration QUIET = Duration.ofSeconds(2);
  private static final int IDLE_POLLS = 5;

  /**
   * After this time without a response, {@code promote} treats the primary as lost, even if its
   * nodes are still connected.
   */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);

  private final Plan plan;
  private final Cluster primary;
  private final Cluster copy;
  private final SplittableRandom random;
  private final Tally tally;
  private final Consumer<String> steps;
  private final Oracle oracle;
  private final Workload workload;
  private final FaultInjector faults;

  /**
   * A revision of the primary up to which every change is either applied on the copy, or stored by
   * the copy's bridge nodes.
   */
  private long heldRevision;

  /**
   * A revision that the primary had reached when an unforced promotion succeeded while the primary
   * was reachable. The promoted copy must have all changes up to it.
   */
  private long reachableRevision;

  Scenario(
      Plan plan,
      Cluster primary,
      Cluster copy,
      SplittableRandom random,
      Tally tally,
      Consumer<String> steps) {
    this.plan = plan;
    this.primary = primary;
    this.copy = copy;
    this.random = random;
    this.tally = tally;
    this.steps = steps;
    Grants grants = new Grants();
    this.oracle = new Oracle(primary, grants, tally);
    this.workload = new Workload(primary, grants, tally, random.split());
    this.faults = new FaultInjector(primary, copy, oracle, random.split());
  }

  void run() throws IOException {
    steps.accept("start the mirror");
    workload.start();
    workload.await(30);
    faults.startMirror();
    if (plan.awaitsSnapshot()) {
      workload.stop();
      heldRevision = oracle.awaitReplicated(copy);
    }
    for (Fault fault : plan.faults()) {
      inject(fault, "fault: ");
    }
    workload.stop();
    steps.accept("end the faults");
    faults.healPrimary();
    faults.healCopy();
    long applied = oracle.awaitReplicated(copy);
    report("check: the mirror resumed");
    copy.awaitPeers();
    heldRevision = applied;
    inject(plan.lastFault(), "fault at promotion: ");
    if (plan.lastFault() == Fault.FULL_COPY && plan.force() != Plan.Force.AT_ONCE) {
      awaitIdleCopy();
    }
    failOver(applied);
  }

  private void inject(Fault fault, String label) throws IOException {
    workload.start();
    workload.await(random.nextInt(5, 30));
    report(label + fault);
    faults.inject(fault);
    workload.start();
    workload.await(random.nextInt(30));
    // An unfinished first snapshot has no revision to wait for.
    if (fault == Fault.FULL_COPY && heldRevision > 0) {
      awaitFullCopy();
    }
  }

  /**
   * Waits until the copy's bridge nodes have stored all of the primary's changes so far. They
   * cannot apply them, because the copy's etcd is full.
   */
  private void awaitFullCopy() {
    workload.stop();
    long written = primary.commit(new Transaction().put(Cluster.PREFIX.plus("held"), ""));
    Retry.until(
        "the primary has sent revision " + written,
        () -> primary.status().sentRevision() >= written);
    awaitHeld();
    steps.accept("the copy has " + Retry.get("its status", () -> copy.client().status()));
    workload.start();
  }

  /** Waits until a node of the copy holds all that the primary has sent so far. */
  private void awaitHeld() {
    long sent = Retry.get("the primary's status", primary::status).sentRevision();
    long block = Retry.get("the primary's ledger", () -> primary.host().ledger().newest());
    Retry.until(
        "a node has read block " + block,
        () -> primary.highest("mallard_source_read_block") >= block);
    long built =
        Retry.get("the bundles", () -> primary.highest("mallard_source_bundles_built_total"));
    Retry.until(
        "the copy holds bundle " + built,
        () -> copy.highest("mallard_destination_bundles_held_total") >= built);
    heldRevision = Math.max(heldRevision, sent);
    steps.accept("the copy's nodes hold revision " + heldRevision);
  }

  /**
   * Waits until the ledger of a copy whose etcd is full has stopped growing. The copy then looks as
   * if it had applied every change.
   */
  private void awaitIdleCopy() {
    workload.stop();
    List<Long> polled = new ArrayList<>();
    Retry.until(
        "the copy is idle",
        () -> {
          polled.add(copy.host().ledger().newest());
          return Collections.frequency(polled, polled.getLast()) >= IDLE_POLLS;
        });
    workload.start();
  }

  private void failOver(long applied) throws IOException {
    if (isLost()) {
      losePrimary();
    }
    if (plan.primary() != Plan.Primary.WRITTEN) {
      workload.stop();
    }
    Optional<RecoveryPoint> unforced = promoteUnforced();
    RecoveryPoint point = unforced.orElseGet(this::promoteByForce);
    steps.accept("promoted at " + point);
    Oracle.Contents contents = Oracle.Contents.of(copy);
    workload.stop();
    primary.startMembers();
    oracle.recordHistory();

    assertTrue(point.isWhole(), "the copy is at a revision of the primary");
    oracle.assertNothingLost(point.revision(), applied, "that the copy had applied");
    if (unforced.isPresent()) {
      oracle.assertNothingLost(point.revision(), heldRevision, "that the copy's nodes held");
      oracle.assertNothingLost(
          point.revision(), Math.max(applied, reachableRevision), "of a reachable primary");
    }
    oracle.assertPromoted(contents, point.revision());
    // Read the copy again, to check that none of the old primary's later changes has arrived.
    oracle.assertPromoted(Oracle.Contents.of(copy), point.revision());
  }

  private void losePrimary() {
    // A resynchronization discards the bundles in flight by design.
    if (plan.force() != Plan.Force.AT_ONCE
        && plan.lastFault() != Fault.RESYNCHRONIZE
        && plan.lastFault() != Fault.KILL_ALL_COPY_NODES) {
      awaitHeld();
    }
    steps.accept("kill the primary");
    primary.killMembers();
    primary.killNodes();
  }

  /**
   * Promotes the copy to primary without accepting further risks. Returns empty if the plan calls
   * for a forced promotion instead.
   */
  private Optional<RecoveryPoint> promoteUnforced() throws IOException {
    if (plan.force() == Plan.Force.AT_ONCE) {
      return Optional.empty();
    }
    boolean isAlive = !isLost();
    String label = "promote, primary " + plan.primary();
    try {
      return Optional.of(attempt(label, isAlive && !plan.lastFault().disconnectsPrimary()));
    } catch (IOException refused) {
      if (plan.force() == Plan.Force.IF_REFUSED) {
        return Optional.empty();
      }
    }
    workload.stop();
    steps.accept("end the faults");
    if (plan.lastFault() == Fault.FULL_COPY) {
      copy.raiseQuota();
    } else {
      faults.healCopy();
    }
    if (isAlive) {
      faults.healPrimary();
      copy.awaitPeers();
    }
    String again = "promote again, primary " + (isAlive ? Plan.Primary.QUIET : Plan.Primary.LOST);
    return Optional.of(Retry.get("promote without force", () -> attempt(again, isAlive)));
  }

  /** Promotes without force, and throws if the cluster is still a copy afterwards. */
  private RecoveryPoint attempt(String label, boolean isConnected) throws IOException {
    Sharing sharing = Retry.get("the copy's ledger", copy::sharing);
    long written = isLost() ? 0 : Retry.get("the primary's revision", primary::revision);
    long begin = System.nanoTime();
    List<String> warnings = new ArrayList<>();
    RecoveryPoint point;
    try {
      point = promote(sharing, UNFENCED, warnings::add);
    } catch (IOException e) {
      steps.accept(e.getMessage());
      if (Retry.get("the copy's rules", sharing::rules).isCopy()) {
        report(label + ": refused: " + reason(e));
        throw e;
      }
      report(label + ": interrupted and repeated");
      point = Retry.get("the rest of promote", () -> promote(sharing, UNFENCED, steps));
    }
    long end = System.nanoTime();
    warnings.forEach(steps);
    assertFalse(isLost() && warnings.isEmpty(), "promote did not warn of a lost primary");
    if (warnings.isEmpty() || (isConnected && end - begin < PROBE_TIMEOUT.toNanos())) {
      report(label + ": succeeded, and must have all changes");
      reachableRevision = written;
      // The client sees only acknowledgements. The gap between two commits can be twice the longest
      // gap between acknowledgements, so that gap is doubled.
      assertTrue(
          workload.longestPause(begin, end).multipliedBy(2).compareTo(QUIET) >= 0,
          "promote succeeded while the primary was being written");
    } else {
      report(label + ": succeeded, and must have the held changes");
    }
    return point;
  }

  private RecoveryPoint promoteByForce() {
    report("promote by force, primary " + plan.primary());
    return Retry.get(
        "promote by force", () -> promote(copy.sharing(), Set.of(Promotion.Risk.values()), steps));
  }

  private static RecoveryPoint promote(
      Sharing copy, Set<Promotion.Risk> accepted, Consumer<String> warnings) throws IOException {
    return new Promotion(copy, Optional.empty(), accepted, QUIET, warnings).run();
  }

  /**
   * Returns the first clause of an error without its numbers and lists, so that it can be counted.
   */
  private static String reason(IOException error) {
    return error
        .getMessage()
        .replaceAll("etcdserver: |mvcc: | \\[.*?]", "")
        .replaceAll("\\d+", "N")
        .split("[:;]", 2)[0];
  }

  private boolean isLost() {
    return plan.primary() == Plan.Primary.LOST;
  }

  private void report(String event) {
    steps.accept(event);
    tally.count(event);
  }

  @Override
  public void close() {
    workload.close();
  }
}
