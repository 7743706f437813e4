package dev.mallard.testnet.sim.run;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Coverage;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.world.Mutant;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/**
 * Runs one simulation for each seed in a range, in parallel. Each run executes on a single thread.
 */
public final class SeedRuns {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final LongFunction<SimPlan> plans;
  private final RunLog log;
  private final Coverage coverage = new Coverage();
  private final List<Failure> failures = Collections.synchronizedList(new ArrayList<>());
  private final AtomicLong next = new AtomicLong();
  private final AtomicLong done = new AtomicLong();
  private final AtomicLong events = new AtomicLong();
  private final AtomicLong bundles = new AtomicLong();
  private final AtomicLong cpuNanos = new AtomicLong();

  /**
   * A run that violated a guarantee.
   *
   * @param atMillis the virtual time of the violation
   */
  public record Failure(long seed, String clause, String what, long atMillis) {}

  /**
   * The combined results of the simulations of {@code count} seeds, starting at {@code from}.
   *
   * @param cpuMillis the total CPU time of all runs
   */
  public record Report(
      long from,
      long count,
      List<Failure> failures,
      long events,
      long bundles,
      long cpuMillis,
      long wallMillis,
      Coverage coverage) {}

  /** Creates a runner that gets the plan for each seed from {@code plans}. */
  public SeedRuns(LongFunction<SimPlan> plans, RunLog log) {
    this.plans = plans;
    this.log = log;
  }

  /**
   * Runs {@code count} seeds starting at {@code from} on {@code jobs} threads, and blocks until all
   * have finished.
   */
  public Report run(long from, long count, int jobs) throws InterruptedException {
    long startNanos = System.nanoTime();
    next.set(from);
    try (ExecutorService threads = Executors.newFixedThreadPool(jobs)) {
      List<Future<?>> workers = new ArrayList<>();
      for (int i = 0; i < jobs; i++) {
        workers.add(threads.submit(() -> work(from, count, startNanos)));
      }
      for (Future<?> worker : workers) {
        worker.get();
      }
    } catch (ExecutionException bug) {
      throw new IllegalStateException("the simulator itself failed", bug.getCause());
    }
    failures.sort(Comparator.comparingLong(Failure::seed));
    return new Report(
        from,
        count,
        List.copyOf(failures),
        events.get(),
        bundles.get(),
        cpuNanos.get() / NANOS_PER_MILLI,
        (System.nanoTime() - startNanos) / NANOS_PER_MILLI,
        coverage);
  }

  private void work(long from, long count, long startNanos) {
    for (long seed = next.getAndIncrement(); seed < from + count; seed = next.getAndIncrement()) {
      long cpu = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      Simulation.Result result = Simulation.run(plans.apply(seed), Mutant.NONE, false);
      cpuNanos.addAndGet(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpu);
      events.addAndGet(result.events());
      bundles.addAndGet(result.bundles());
      synchronized (coverage) {
        coverage.add(result.coverage());
      }
      if (result.violation().isPresent()) {
        onFailure(seed, result.violation().get(), result.endMillis());
      }
      progress(done.incrementAndGet(), count, startNanos);
    }
  }

  private void onFailure(long seed, Violation violation, long atMillis) {
    String message = String.valueOf(violation.getMessage());
    failures.add(new Failure(seed, violation.clause(), message, atMillis));
    log.print("seed " + seed + " at " + atMillis + " ms: " + firstLine(message));
  }

  private static String firstLine(String text) {
    String line = text.lines().findFirst().orElse("");
    return line.length() <= 300 ? line : line.substring(0, 300) + "…";
  }

  private void progress(long runs, long count, long startNanos) {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    log.progress(
        String.format(
            Locale.ROOT,
            "  %,d of %,d seeds, %.0f seeds/s, %,.0f events/s, %d failed",
            runs,
            count,
            runs / seconds,
            events.get() / seconds,
            failures.size()));
  }
}
