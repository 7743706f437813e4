package dev.mallard.testnet.sim.run;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.PlanGenerator;
import dev.mallard.testnet.sim.plan.SideSpec;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.plan.TrafficPlan;
import dev.mallard.testnet.sim.plan.WirePlan;
import dev.mallard.testnet.sim.world.Mutant;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Measures the CPU time of simulator runs with four replicas per chain, about 200 bundles and
 * random faults, after a warm-up. Run {@code main} with the test class path.
 *
 * <p>On two otherwise idle cores, the median was 27 ms, the mean 28 ms and the maximum 48 ms, at
 * 480,000 events per CPU second. The target is at most 50 ms per run.
 */
public final class SpeedBench {
  private static final int WARM_UP = 300;
  private static final int RUNS = 200;
  private static final int BUNDLES_MIN = 180;
  private static final double NANOS_PER_MILLI = 1e6;

  private SpeedBench() {}

  /** Prints the median, mean and maximum CPU time per run. */
  public static void main(String[] args) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    List<Double> millis = new ArrayList<>();
    double worstOf200 = 0;
    long events = 0;
    for (long seed = 1; millis.size() < WARM_UP + RUNS; seed++) {
      long startNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      Simulation.Result result = Simulation.run(plan(seed), Mutant.NONE, false);
      long taken = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNanos;
      if (result.bundles() >= BUNDLES_MIN && !result.plan().isFaultless()) {
        millis.add(taken / NANOS_PER_MILLI);
        if (millis.size() > WARM_UP) {
          events += result.events();
          worstOf200 = Math.max(worstOf200, 200 * millis.getLast() / result.bundles());
        }
      }
    }
    List<Double> counted = millis.subList(WARM_UP, millis.size()).stream().sorted().toList();
    double sum = counted.stream().mapToDouble(Double::doubleValue).sum();
    out.println(
        String.format(
            Locale.ROOT,
            "%d runs of 4 and 4 replicas with %d bundles or more: median %.1f ms of CPU, mean %.1f,"
                + " worst %.1f, worst for 200 bundles %.1f; %,.0f events per CPU second",
            RUNS,
            BUNDLES_MIN,
            counted.get(RUNS / 2),
            sum / RUNS,
            counted.getLast(),
            worstOf200,
            1000.0 * events / sum));
  }

  /** Returns the seed's plan, with traffic that fills about a hundred blocks on each chain. */
  private static SimPlan plan(long seed) {
    SimPlan drawn =
        PlanGenerator.draw(seed, Optional.of(SideSpec.parse("40,30,20,10/25,25,25,25", "bft/bft")));
    int blockMillis = (int) Math.max(drawn.chain(0).blockMillis(), drawn.chain(1).blockMillis());
    TrafficPlan traffic = drawn.traffic();
    return new SimPlan(
        seed,
        drawn.sides(),
        drawn.c3b(),
        drawn.takeoverBlocks(),
        drawn.retentionBundles(),
        drawn.net(),
        drawn.machine(),
        new TrafficPlan(
            110,
            blockMillis,
            Math.min(traffic.paddingBytesMax(), 200),
            traffic.failPermille(),
            traffic.deadlinePermille(),
            traffic.probes()),
        drawn.faults(),
        drawn.byzantine(),
        drawn.healAtMillis(),
        WirePlan.CURRENT);
  }
}
