package dev.mallard.operations.family.model;

import dev.mallard.chain.PendingException;
import dev.mallard.operations.family.chain.Currency;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The steps that one account is about to take on one chain. Commands show them before they run.
 *
 * @param value the amount that the plan transfers while any step remains, besides {@link Step#sent}
 */
public record Plan(Payer payer, BigInteger value, List<Step> steps, Guard guard) {
  private static final Guard UNGUARDED = (_, execution) -> execution.execute();

  public Plan {
    steps = List.copyOf(steps);
  }

  /** Creates a plan without a guard. */
  public Plan(Payer payer, BigInteger value, List<Step> steps) {
    this(payer, value, steps, UNGUARDED);
  }

  /** The account that pays for a plan. */
  public interface Payer {
    /** Returns what a step costs on the payer's chain now, in the family's unit. */
    default long cost(Step step) throws IOException {
      return step.cost();
    }

    /**
     * Converts a usual cost, as in {@link Step#cost}, into the cost to set aside for a later time,
     * when the chain's scheduled forks may be active.
     */
    default long reserve(long usualCost) throws IOException {
      return usualCost;
    }

    /** Prices a {@link Plan#cost}, and reads the account's balance. */
    Estimate estimate(BigInteger cost, BigInteger sent) throws IOException;

    /** Sets the receiver of progress lines during long waits. */
    default void reportTo(Consumer<String> progress) {}

    /** Returns the exception to report for a step's failure. */
    IOException explain(Step step, IOException failure);
  }

  /** Surrounds the execution of a plan that the user has confirmed. */
  @FunctionalInterface
  public interface Guard {
    /** Runs {@code execution}, which takes the plan's steps, or throws to prevent it. */
    void run(Plan plan, Step.Task execution) throws IOException;
  }

  /** Returns this plan with other steps. */
  public Plan with(List<Step> changed) {
    return new Plan(payer, value, changed, guard);
  }

  public boolean isGuarded() {
    return !guard.equals(UNGUARDED);
  }

  /** Returns this plan with one more guard, which surrounds the existing ones. */
  public Plan guardedBy(Guard outer) {
    return new Plan(
        payer,
        value,
        steps,
        (plan, execution) -> outer.run(plan, () -> guard.run(plan, execution)));
  }

  /** Returns this plan with work that runs after the confirmation and before the first step. */
  public Plan after(Step.Task preparation) {
    return guardedBy((_, execution) -> {
      preparation.execute();
      execution.execute();
    });
  }

  /** Appends a plan of the same account, whose balance must then cover both before either runs. */
  public Plan and(Plan next) {
    List<Step> both = Stream.concat(steps.stream(), next.steps.stream()).toList();
    Plan joined = new Plan(payer, value.add(next.value), both, next.guard);
    return isGuarded() ? joined.guardedBy(guard) : joined;
  }

  /** Returns this plan with one more effect of its last step that cannot be undone. */
  public Plan permanent(String effect) {
    List<Step> marked = new ArrayList<>(steps);
    marked.add(marked.removeLast().permanent(effect));
    return with(marked);
  }

  /** Returns a plan with only the steps that are not yet complete on chain. */
  public Plan remaining() throws IOException {
    List<Step> remaining = new ArrayList<>();
    for (Step step : steps) {
      if (!step.isDone().holds()) {
        remaining.add(step);
      }
    }
    return new Plan(payer, remaining.isEmpty() ? BigInteger.ZERO : value, remaining, guard);
  }

  /** Describes each step in the imperative, as in "deploy the Outbox". */
  public List<String> descriptions() {
    return steps.stream().map(Step::description).toList();
  }

  /** Describes the steps' effects that cannot be undone, each as a clause without a full stop. */
  public List<String> permanentEffects() {
    return steps.stream().flatMap(step -> step.permanentEffects().stream()).distinct().toList();
  }

  /**
   * Estimates the cost of all steps, in the family's unit.
   *
   * @throws Refusal if a step can never run on the chain
   */
  public long cost() throws IOException {
    long total = 0;
    for (Step step : steps) {
      total += payer.cost(step);
    }
    return total;
  }

  /** Prices {@link #cost}, and reads the payer's balance. */
  public Estimate estimate() throws IOException {
    return payer.estimate(
        BigInteger.valueOf(cost()), steps.stream().map(Step::sent).reduce(value, BigInteger::add));
  }

  /** Executes the steps in order, without reporting progress. */
  public void execute() throws IOException {
    run(_ -> {});
  }

  /**
   * Executes the steps in order.
   *
   * @param progress receives a line for each completed step, and during long waits
   * @throws Step.SkippedException if some steps were skipped, and all others have succeeded
   * @throws IOException if a step fails; the steps before it need not be repeated
   */
  public void run(Consumer<String> progress) throws IOException {
    payer.reportTo(progress);
    guard.run(this, () -> runSteps(progress));
  }

  private void runSteps(Consumer<String> progress) throws IOException {
    List<String> skipped = new ArrayList<>();
    for (Step step : steps) {
      try {
        step.task().execute();
        progress.accept("done: " + step.description());
      } catch (Step.SkippedException skip) {
        progress.accept("skipped: " + step.description() + " (" + skip.getMessage() + ")");
        skipped.add("did not " + step.description() + ": " + skip.getMessage());
      } catch (IOException failure) {
        throw payer.explain(step, failure);
      }
    }
    if (!skipped.isEmpty()) {
      throw new Step.SkippedException(String.join("; ", skipped));
    }
  }

  /**
   * Returns whether a failure of {@link #run} has left a transaction for which the payer's later
   * ones would wait.
   */
  public boolean blocksPayer(IOException failure) {
    return failure instanceof PendingException;
  }

  /**
   * A plan's cost and its payer's spendable balance, in the currency's smallest unit.
   *
   * @param chain the chain's id, or its network's name if it has no id yet
   * @param payer the account in the chain's notation
   * @param sent the exact amount that the steps transfer
   * @param fees an estimate of the network's charges: gas, or transaction fees and storage deposits
   * @param mayIncludeDeposits whether the chain charges deposits or minimum balances
   */
  public record Estimate(
      String chain,
      String payer,
      BigInteger sent,
      BigInteger fees,
      BigInteger balance,
      Currency currency,
      boolean mayIncludeDeposits) {
    /** Creates an estimate for a chain that has no deposits. */
    public Estimate(
        String chain,
        String payer,
        BigInteger sent,
        BigInteger fees,
        BigInteger balance,
        Currency currency) {
      this(chain, payer, sent, fees, balance, currency, false);
    }

    /** Returns the balance that the payer needs. */
    public BigInteger cost() {
      return sent.add(fees);
    }
  }
}
