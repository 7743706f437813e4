package dev.mallard.testnet.sim.scale;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.SimPlan;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Simulates the protocol at several validator set sizes and reports its cost ({@code
 * docs/reference/SCALE.md}).
 */
public final class ScaleRun {
  private ScaleRun() {}

  /**
   * Simulates the configurations in {@code options} and prints a progress line after each. A
   * configuration that asks for silent replicas is skipped if every replica has more than the
   * requested share of the stake.
   *
   * @throws dev.mallard.testnet.sim.spec.Violation if a run does not deliver every message, which
   *     indicates a protocol bug
   */
  public static ScaleReport run(ScaleOptions options, PrintWriter progress) {
    List<ScaleRow> runs = new ArrayList<>();
    for (int size : options.sizes()) {
      for (ScaleStakes stakes : options.stakes()) {
        for (int percent : options.silentPercents()) {
          SimPlan plan = options.plan(size, stakes, percent);
          if (percent == 0 || !plan.byzantine().isEmpty()) {
            long startNanos = System.nanoTime();
            ScaleRecorder recorder = Simulation.runWithChecker(plan, ScaleRecorder::new);
            ScaleRow run =
                recorder.row(stakes, percent, (System.nanoTime() - startNanos) / 1_000_000);
            runs.add(run);
            progress.println(
                String.format(
                    Locale.ROOT,
                    "%4d replicas per side, %s stake, %2d %% silent: %3d bundles in %.1f s",
                    size,
                    stakes.name().toLowerCase(Locale.ROOT),
                    percent,
                    run.bundles(),
                    run.runMillis() / 1e3));
            progress.flush();
          }
        }
      }
    }
    return new ScaleReport(runs);
  }
}
