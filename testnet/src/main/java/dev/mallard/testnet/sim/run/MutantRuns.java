package dev.mallard.testnet.sim.run;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.mutants.NamedMutant;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongFunction;

/** Measures how many seeds the simulator needs to detect each mutant. */
public final class MutantRuns {
  private final LongFunction<SimPlan> plans;
  private final RunLog log;

  /**
   * The result of running one mutant with successive seeds until a run detects it.
   *
   * @param seeds the number of seeds that were run, including the first that caused a violation
   * @param violation the first violation, or empty if the mutant survived
   */
  public record SearchResult(NamedMutant named, long seeds, Optional<Violation> violation) {
    /** Formats this result as a row of the text report. */
    public String describe() {
      return String.format(
          java.util.Locale.ROOT,
          "%-22s %9s  %-8s %s",
          named.name(),
          violation.isPresent() ? "seed " + seeds : "NOT in " + seeds,
          violation.map(Violation::clause).orElse("-"),
          named.description());
    }
  }

  /** Creates a runner that gets the plan for each seed from {@code plans}. */
  public MutantRuns(LongFunction<SimPlan> plans, RunLog log) {
    this.plans = plans;
    this.log = log;
  }

  /**
   * Runs each mutant with seeds from 1 up, until it is detected or {@code seedsMax} is reached.
   * Blocks until all searches have finished.
   */
  public List<SearchResult> run(List<NamedMutant> all, long seedsMax, int jobs)
      throws InterruptedException {
    try (ExecutorService threads = Executors.newFixedThreadPool(jobs)) {
      List<Future<SearchResult>> searches = new ArrayList<>();
      for (NamedMutant named : all) {
        searches.add(threads.submit(() -> search(named, seedsMax)));
      }
      List<SearchResult> results = new ArrayList<>();
      for (Future<SearchResult> future : searches) {
        results.add(future.get());
        log.print(results.getLast().describe());
      }
      return results;
    } catch (ExecutionException bug) {
      throw new IllegalStateException("the simulator itself failed", bug.getCause());
    }
  }

  private SearchResult search(NamedMutant named, long seedsMax) {
    for (long seed = 1; seed <= seedsMax; seed++) {
      Optional<Violation> found =
          Simulation.run(plans.apply(seed), named.mutant(), false).violation();
      if (found.isPresent()) {
        return new SearchResult(named, seed, found);
      }
    }
    return new SearchResult(named, seedsMax, Optional.empty());
  }

  /**
   * Returns the median number of seeds needed to detect a mutant. For an undetected mutant, the
   * number of seeds tried is used.
   */
  public static long median(List<SearchResult> results) {
    List<Long> seeds = results.stream().map(SearchResult::seeds).sorted().toList();
    return seeds.get(seeds.size() / 2);
  }
}
