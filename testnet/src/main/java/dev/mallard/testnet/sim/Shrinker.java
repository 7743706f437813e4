package dev.mallard.testnet.sim;

import dev.mallard.testnet.sim.plan.PlanRules;
import dev.mallard.testnet.sim.plan.Reduction;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Minimizes a simulation plan that violates a protocol clause. It keeps simplifying the plan, for
 * example by removing faults or replicas, as long as the same clause is still violated. It stops
 * when no simplification succeeds or the maximum number of runs is reached.
 *
 * <p>Changing a plan also changes the run's later random choices, which can hide the violation, so
 * each smaller plan is tried with several seeds.
 */
public final class Shrinker {
  private static final int SEEDS_PER_PROPOSAL = 3;

  private final Function<SimPlan, Optional<Violation>> run;
  private final int runsMax;
  private final Consumer<String> progress;
  private int runs;

  /**
   * Creates a shrinker.
   *
   * @param run runs a plan and returns its violation, if any
   * @param runsMax the number of runs after which the smallest plan so far is returned
   * @param progress receives a line for the initial plan and for each successful reduction
   */
  public Shrinker(
      Function<SimPlan, Optional<Violation>> run, int runsMax, Consumer<String> progress) {
    this.run = run;
    this.runsMax = runsMax;
    this.progress = progress;
  }

  /**
   * Returns a shrinker that simulates plans with the given mutant, which may be {@link
   * Mutant#NONE}.
   */
  public static Shrinker of(Mutant mutant, int runsMax, Consumer<String> progress) {
    return new Shrinker(plan -> Simulation.run(plan, mutant, false).violation(), runsMax, progress);
  }

  /**
   * The result of shrinking.
   *
   * @param violation the violation that the smaller plan produces
   * @param isMinimal whether no further reduction succeeded; false if the run budget ran out
   */
  public record Shrunk(SimPlan plan, Violation violation, int runs, boolean isMinimal) {}

  /**
   * Runs the given plan, and returns the smallest plan found that violates the same protocol
   * clause, which may be the given plan itself. Returns empty if the given plan violates no clause.
   */
  public Optional<Shrunk> shrink(SimPlan failing) {
    runs = 1;
    return run.apply(failing).map(found -> shrink(new Shrunk(failing, found, runs, false)));
  }

  private Shrunk shrink(Shrunk first) {
    Shrunk smallest = first;
    reportProgress("", smallest);
    boolean hasChanged = true;
    while (hasChanged) {
      SimPlan before = smallest.plan();
      for (Reduction reduction : Reduction.values()) {
        smallest = reduce(smallest, reduction);
      }
      hasChanged = !before.equals(smallest.plan());
    }
    return new Shrunk(smallest.plan(), smallest.violation(), runs, runs < runsMax);
  }

  /**
   * Tries each smaller plan that one kind of reduction proposes, and returns the smallest that
   * still violates the same clause. After a success, the proposals are recomputed from the new
   * plan, and the search continues at the same list index.
   */
  private Shrunk reduce(Shrunk start, Reduction reduction) {
    Shrunk smallest = start;
    List<SimPlan> proposals = reduction.candidates(smallest.plan());
    int at = 0;
    while (at < proposals.size() && runs < runsMax) {
      Optional<Shrunk> smaller = attempt(proposals.get(at), smallest);
      if (smaller.isPresent()) {
        smallest = smaller.get();
        proposals = reduction.candidates(smallest.plan());
        reportProgress(reduction.name().toLowerCase(Locale.ROOT) + ", ", smallest);
      } else {
        at++;
      }
    }
    return smallest;
  }

  private Optional<Shrunk> attempt(SimPlan proposal, Shrunk smallest) {
    if (proposal.equals(smallest.plan()) || !PlanRules.validationError(proposal).isEmpty()) {
      return Optional.empty();
    }
    for (int i = 0; i < SEEDS_PER_PROPOSAL && runs < runsMax; i++) {
      long seed = i == 0 ? proposal.seed() : i;
      SimPlan candidate = proposal.with(draft -> draft.seed = seed);
      runs++;
      Optional<Violation> found = run.apply(candidate);
      if (found.isPresent() && found.get().clause().equals(smallest.violation().clause())) {
        return Optional.of(new Shrunk(candidate, found.get(), runs, false));
      }
    }
    return Optional.empty();
  }

  private void reportProgress(String prefix, Shrunk current) {
    SimPlan plan = current.plan();
    progress.accept(
        String.format(
            Locale.ROOT,
            "run %d: %s[%s] with %d + %d replicas, %d faults, %d Byzantine, %d transfers per side,"
                + " healed at %d ms",
            current.runs(),
            prefix,
            current.violation().clause(),
            plan.table(0).size(),
            plan.table(1).size(),
            plan.faults().size(),
            plan.byzantine().size(),
            plan.traffic().transfers(),
            plan.healAtMillis()));
  }
}
