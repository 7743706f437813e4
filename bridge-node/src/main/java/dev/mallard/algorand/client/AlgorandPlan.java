package dev.mallard.algorand.client;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.family.chain.Plan;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * An ordered list of steps on Algorand that one account pays for.
 *
 * @param chain the chain's id, or its network's name if it has no id yet
 */
public record AlgorandPlan(String chain, AlgorandWallet payer, List<Step> steps) implements Plan {
  public AlgorandPlan {
    steps = List.copyOf(steps);
  }

  /**
   * One step, usually a single transaction group.
   *
   * @param description the step in the imperative
   * @param microAlgos an estimate of its fees and storage deposits
   * @param sent the exact microALGO that it transfers in addition
   * @param permanentEffects the effects that cannot be undone, which the user sees before
   *     confirming
   */
  public record Step(
      String description,
      long microAlgos,
      Check isDone,
      Task task,
      long sent,
      List<String> permanentEffects) {
    public Step {
      permanentEffects = List.copyOf(permanentEffects);
    }

    /** Creates a step that transfers no ALGO and has no permanent effects. */
    public Step(String description, long microAlgos, Check isDone, Task task) {
      this(description, microAlgos, isDone, task, 0, List.of());
    }

    /** Returns this step with the microALGO that it transfers in addition to its fees. */
    public Step sending(long amount) {
      return new Step(description, microAlgos, isDone, task, amount, permanentEffects);
    }

    /** Returns this step with one more effect that cannot be undone, given as a clause. */
    public Step permanent(String effect) {
      List<String> effects = Stream.concat(permanentEffects.stream(), Stream.of(effect)).toList();
      return new Step(description, microAlgos, isDone, task, sent, effects);
    }
  }

  /** Checks on chain whether a step is complete, so that a repeated command skips it. */
  @FunctionalInterface
  public interface Check {
    /** Returns whether the step has nothing left to do. */
    boolean holds() throws IOException;
  }

  /** Sends the transactions of a step. */
  @FunctionalInterface
  public interface Task {
    /** Sends the transactions and waits for their block. */
    void execute() throws IOException;
  }

  @Override
  public AlgorandPlan remaining() throws IOException {
    List<Step> remaining = new ArrayList<>();
    for (Step step : steps) {
      if (!step.isDone().holds()) {
        remaining.add(step);
      }
    }
    return new AlgorandPlan(chain, payer, remaining);
  }

  @Override
  public List<String> descriptions() {
    return steps.stream().map(Step::description).toList();
  }

  @Override
  public List<String> permanentEffects() {
    return steps.stream().flatMap(step -> step.permanentEffects().stream()).distinct().toList();
  }

  @Override
  public Estimate estimate() throws IOException {
    return new Estimate(
        chain,
        payer.address().toString(),
        sum(Step::sent),
        sum(Step::microAlgos),
        BigInteger.valueOf(payer.spendable()),
        AlgorandChain.ALGO,
        /* mayIncludeDeposits= */ true);
  }

  private BigInteger sum(ToLongFunction<Step> amount) {
    return steps.stream()
        .mapToLong(amount)
        .mapToObj(BigInteger::valueOf)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  @Override
  public void run(Consumer<String> progress) throws IOException {
    for (Step step : steps) {
      try {
        step.task().execute();
      } catch (AlgodException.Rejected refused) {
        throw new IOException(
            "could not " + step.description() + ": " + refused.getMessage(), refused);
      } catch (AlgodException unknown) {
        // The group may have reached the pool, so reporting a failure could make the user pay
        // twice.
        throw new IOException(
            ("could not confirm the step \"" + step.description() + "\": " + unknown.getMessage())
                + "; it may still take effect, so check the account before you repeat a payment",
            unknown);
      }
      progress.accept("done: " + step.description());
    }
  }
}
