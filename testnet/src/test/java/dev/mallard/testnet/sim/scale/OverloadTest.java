package dev.mallard.testnet.sim.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.plan.PlanGenerator.OverloadPlans;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.Checker;
import dev.mallard.testnet.sim.world.FinalizedBundles;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests whole nodes whose clients offer more than the links can carry. */
@Tag("compute")
@Tag("system")
final class OverloadTest {
  private static final int BYTES_PER_SECOND = 100_000;

  private static final int TRANSFER_BYTES = 4_000;
  private static final int MILLIS = 60_000;

  /** Records the progress of the first chain's stream. */
  private static final class Progress implements Checker {
    private final ChainPair pair;
    private final long[] held;
    private final Map<Long, Long> sizes = new HashMap<>();
    private final TreeMap<Long, Long> heldAt = new TreeMap<>();
    private long crossings;
    private long certifiedDuringFaults;

    Progress(ChainPair pair) {
      this.pair = pair;
      this.held = new long[pair.plan().table(1).size()];
      // Byzantine replicas need not hold anything.
      int first = pair.plan().table(0).size();
      Arrays.setAll(held, i -> pair.plan().byzantine().containsKey(first + i) ? Long.MAX_VALUE : 0);
    }

    @Override
    public void onSend(SimReplica from, int to, PeerMessage message) {
      if (from.side() == 0
          && !from.isLocal(to)
          && message instanceof PeerMessage.BundleMessage sent) {
        crossings++;
        sizes.put(sent.bundle().header().sequence(), (long) sent.bundle().body().sizeBytes());
      }
    }

    @Override
    public void onStep(SimReplica replica, BridgeReplica running) {
      if (pair.time().now() >= pair.plan().healAtMillis()) {
        return;
      }
      if (replica.side() == 0) {
        certifiedDuringFaults = running.source().core().top();
      } else {
        held[replica.index()] = running.destination().core().held();
        heldAt.putIfAbsent(Arrays.stream(held).min().orElseThrow(), pair.time().now());
      }
    }

    /** Asserts that a backlog arrived completely while the bandwidth was still limited. */
    void assertDrained(int goodputMin, double crossingsMax) {
      assertEquals(pair.bundles(0).count(), heldAt.lastKey());
      assertTrue(goodput() >= goodputMin, goodput() + " bytes a second");
      assertTrue(crossings <= crossingsMax * sizes.size(), crossings + " crossings");
    }

    /** Returns the bytes a second that reached every destination replica during the overload. */
    long goodput() {
      return 1_000
          * LongStream.rangeClosed(1, heldAt.lastKey()).map(k -> sizes.getOrDefault(k, 0L)).sum()
          / heldAt.lastEntry().getValue();
    }
  }

  private static SimPlan plan(int replicas, int gapMillis, int trafficMillis) {
    SimPlan calm =
        ScaleOptions.defaults()
            .plan(replicas, ScaleStakes.EQUAL, 0)
            .with(draft -> draft.healAtMillis = MILLIS);
    return OverloadPlans.of(calm, gapMillis, trafficMillis, BYTES_PER_SECOND);
  }

  /**
   * Asserts that goodput does not collapse under overload. It offers 2/3 of the capacity, the full
   * capacity, and twice the capacity. The backlog of the last run lasts beyond the measurement.
   *
   * @param capacity the approximate bytes per second that the links have left beside the control
   *     traffic
   */
  private static void assertNoCollapse(int replicas, int capacity) {
    int gapMillis = 1_000 * TRANSFER_BYTES / capacity;
    long peak =
        IntStream.of(gapMillis * 3 / 2, gapMillis)
            .mapToLong(gap ->
                Simulation.runWithChecker(plan(replicas, gap, MILLIS), Progress::new).goodput())
            .max()
            .orElseThrow();
    Progress twice =
        Simulation.runWithChecker(plan(replicas, gapMillis / 2, MILLIS * 2 / 3), Progress::new);

    assertTrue(peak >= capacity / 2, "peak " + peak);
    assertTrue(twice.goodput() >= 0.9 * peak, twice.goodput() + " of " + peak);
    assertTrue(twice.crossings <= 1.1 * twice.sizes.size(), twice.crossings + " crossings");
  }

  @Test
  @Tag("FLOW-3")
  void fourReplicasKeepTheirGoodputAtTwiceTheCapacity() {
    assertNoCollapse(4, 80_000);
  }

  @Test
  @Tag("long")
  void nineteenReplicasKeepTheirGoodputAtTwiceTheCapacity() {
    assertNoCollapse(19, 50_000);
  }

  /**
   * The resends to silent receivers alone cause each bundle to be sent to the other chain about 1.5
   * times.
   */
  @Test
  @Tag("FLOW-3")
  void aBacklogDrainsWithCollectorsWhileAThirdOfTheReplicasIsSilent() {
    SimPlan silent =
        ScaleOptions.defaults()
            .plan(13, ScaleStakes.EQUAL, ScaleOptions.SILENT_PERCENT_MAX)
            .with(draft -> draft.healAtMillis = 90_000);
    Simulation.runWithChecker(OverloadPlans.of(silent, 40, 12_000, BYTES_PER_SECOND), Progress::new)
        .assertDrained(15_000, 2.5);
  }

  @Test
  @Tag("long")
  void aBacklogDrainsAlthoughAnEpochChangeReleasesItsAttestations() {
    SimPlan calm =
        ScaleOptions.defaults()
            .plan(4, ScaleStakes.EQUAL, 0)
            .with(draft -> draft.healAtMillis = 4L * MILLIS);
    SimPlan changing =
        OverloadPlans.of(calm, 25, MILLIS, BYTES_PER_SECOND)
            .with(draft ->
                draft.faults.add(new Fault.NewEpoch(0, 0, Set.of(), MILLIS, Fault.FOREVER)));
    Simulation.runWithChecker(changing, Progress::new).assertDrained(50_000, 1.5);
  }

  @Test
  @Tag("FLOW-2")
  void aBacklogIsCertifiedWhileAllDestinationNodesAreDown() {
    SimPlan outage =
        plan(4, 100, 25_000)
            .with(draft -> {
              draft.healAtMillis = 35_000;
              IntStream.range(4, 8)
                  .forEach(node -> draft.faults.add(new Fault.Crash(node, 100, 35_000)));
            });
    Progress progress = Simulation.runWithChecker(outage, Progress::new);
    FinalizedBundles bundles = progress.pair.bundles(0);
    long built =
        LongStream.rangeClosed(1, bundles.count())
            .filter(k -> bundles.finalizedAt(k) < 35_000)
            .count();
    assertTrue(built > 128, built + " bundles");
    assertEquals(built, progress.certifiedDuringFaults);
  }
}
