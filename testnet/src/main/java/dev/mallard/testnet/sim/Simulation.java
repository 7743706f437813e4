package dev.mallard.testnet.sim;

import dev.mallard.testnet.sim.check.Guarantees;
import dev.mallard.testnet.sim.plan.PlanGenerator;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Coverage;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.Checker;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.Run;
import dev.mallard.testnet.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs simulations. Each is described by a {@link SimPlan}: its chains, traffic and faults. */
public final class Simulation {
  private Simulation() {}

  /**
   * The result of one run.
   *
   * @param violation the first guarantee that was violated; empty if all held
   * @param digest a digest of all events, identical for every run of the same plan
   * @param endMillis the virtual time at which the run ended
   * @param traces one trace per pair of chains
   */
  public record Result(
      SimPlan plan,
      Optional<Violation> violation,
      long digest,
      long events,
      long bundles,
      long endMillis,
      Coverage coverage,
      List<Trace> traces) {
    /**
     * Returns the trace of the first two chains, which is the whole trace in a plan of two chains.
     */
    public Trace trace() {
      return traces.getFirst();
    }
  }

  /** Generates a random simulation plan (chains, traffic and faults) from the seed, and runs it. */
  public static Result run(long seed) {
    return run(PlanGenerator.draw(seed), Mutant.NONE, false);
  }

  /**
   * Runs a plan of two chains with a custom checker in place of the standard ones, and returns that
   * checker.
   *
   * @throws Violation if a check fails, or if not everything is delivered in time
   */
  public static <C extends Checker> C runWithChecker(
      SimPlan plan, Function<ChainPair, C> newChecker) {
    List<C> checkers = new ArrayList<>();
    World world =
        new World(
            plan,
            Mutant.NONE,
            false,
            pair -> {
              checkers.add(newChecker.apply(pair));
              return List.copyOf(checkers);
            });
    new Run(world).toEnd();
    return checkers.getFirst();
  }

  /**
   * Runs a simulation plan with the given mutant, which may be {@link Mutant#NONE}. A violated
   * guarantee is reported in the result, not thrown.
   *
   * @param isTraced whether to keep every event, so that the trace can be printed
   */
  public static Result run(SimPlan plan, Mutant mutant, boolean isTraced) {
    World world = new World(plan, mutant, isTraced, Guarantees::of);
    Optional<Violation> violation = Optional.empty();
    try {
      new Run(world).toEnd();
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException | AssertionError bug) {
      Violation wrapped = new Violation("BUG", String.valueOf(bug));
      wrapped.initCause(bug);
      violation = Optional.of(wrapped);
    }
    List<ChainPair> pairs = world.pairs;
    return new Result(
        plan,
        violation,
        pairs.stream().mapToLong(pair -> pair.trace().digest()).reduce(0, (a, b) -> 31 * a + b),
        pairs.stream().mapToLong(pair -> pair.trace().count()).sum(),
        pairs.stream().mapToLong(pair -> pair.bundles(0).count() + pair.bundles(1).count()).sum(),
        world.time.now(),
        world.coverage,
        pairs.stream().map(ChainPair::trace).toList());
  }
}
