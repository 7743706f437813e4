package dev.mallard.operations.family.model;

import dev.mallard.chain.PendingException;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One step of a {@link Plan}, usually a single transaction or transaction group.
 *
 * @param description the step in the imperative, such as "deploy the Outbox"
 * @param cost the usual cost in the family's unit, for a task that cannot estimate it now: the
 *     microALGO of fees and storage deposits, or the gas at Prague's costs, which the payer
 *     converts to its chain's. Zero stands for the gas of changing a setting
 * @param isDone checks the chain for the step's effect, so that a repeated command skips the step
 * @param sent the exact amount of the chain's currency that the step transfers in addition
 * @param permanentEffects the effects that cannot be undone, which the user sees before confirming
 * @param payment see {@link #paying}; empty if the step is no payment
 */
public record Step(
    String description,
    long cost,
    Check isDone,
    Task task,
    BigInteger sent,
    List<String> permanentEffects,
    String payment) {
  public Step {
    permanentEffects = List.copyOf(permanentEffects);
  }

  /** Creates a step that transfers no currency. */
  public Step(String description, long cost, Check isDone, Task task, List<String> effects) {
    this(description, cost, isDone, task, BigInteger.ZERO, effects, "");
  }

  /** Creates a step that transfers no currency and has no permanent effects. */
  public Step(String description, long cost, Check isDone, Task task) {
    this(description, cost, isDone, task, BigInteger.ZERO, List.of(), "");
  }

  /** Creates a step whose task estimates its cost, or that only changes a setting. */
  public Step(String description, Check isDone, Task task) {
    this(description, 0, isDone, task);
  }

  /** Like {@link #Step(String, Check, Task)}, for a step that is never skipped. */
  public Step(String description, Task task) {
    this(description, () -> false, task);
  }

  /** Creates a step without a completion check, so that it is never skipped. */
  public Step(String description, long cost, Task task) {
    this(description, cost, () -> false, task);
  }

  /** Returns this step with another check and task, and the same cost. */
  public Step with(Check check, Task work) {
    return new Step(
        description, cost, check, work.costing(task.cost()), sent, permanentEffects, payment);
  }

  /** Returns this step with the amount that it transfers in addition to its fees. */
  public Step sending(long amount) {
    return new Step(
        description, cost, isDone, task, BigInteger.valueOf(amount), permanentEffects, payment);
  }

  /** Returns this step with one more effect that cannot be undone, given as a clause. */
  public Step permanent(String effect) {
    List<String> effects = Stream.concat(permanentEffects.stream(), Stream.of(effect)).toList();
    return new Step(description, cost, isDone, task, sent, effects, payment);
  }

  /**
   * Returns this step with an identity that one account's equal payments share. It is stored, so it
   * must not depend on names, or on how the user has spelled the payment.
   */
  public Step paying(String identity) {
    return new Step(description, cost, isDone, task, sent, permanentEffects, identity);
  }

  /**
   * Thrown by a task that has sent nothing, and on which no later step of its plan depends. {@link
   * Plan#run} throws it too, after the plan's other steps have succeeded.
   */
  public static final class SkippedException extends IOException {
    private static final long serialVersionUID = 1L;

    public SkippedException(String reason) {
      super(reason);
    }
  }

  /** Checks on chain whether a step is complete. */
  @FunctionalInterface
  public interface Check {
    /** Returns whether the step has nothing left to do. */
    boolean holds() throws IOException;
  }

  /** Asks a chain what a task would cost now. */
  @FunctionalInterface
  public interface Cost {
    Cost UNKNOWN = OptionalLong::empty;

    /**
     * Returns the cost in the family's unit; empty if the chain cannot simulate the task yet.
     *
     * @throws Refusal if the task can never run on the chain
     */
    OptionalLong estimate() throws IOException;
  }

  /** Sends the transactions of a step. */
  @FunctionalInterface
  public interface Task {
    /** Sends the transactions and waits until they are mined. */
    void execute() throws IOException;

    default Cost cost() {
      return Cost.UNKNOWN;
    }

    /** Returns this task with a way to estimate its cost. */
    default Task costing(Cost cost) {
      return new Task() {
        @Override
        public void execute() throws IOException {
          Task.this.execute();
        }

        @Override
        public Cost cost() {
          return cost;
        }
      };
    }

    /**
     * Returns a task that runs this task, and ignores its failure if {@code isDoneByOther} shows
     * that another account has completed the step. A {@link PendingException} is always rethrown,
     * because the transaction may still be mined.
     */
    default Task unlessPreempted(Check isDoneByOther) {
      Task tolerant =
          () -> {
            try {
              execute();
            } catch (PendingException pending) {
              throw pending;
            } catch (IOException failure) {
              if (!isDoneByOther.holds()) {
                throw failure;
              }
            }
          };
      return tolerant.costing(cost());
    }
  }
}
