package dev.mallard.evm.client;

import dev.mallard.chain.evm.UnconfirmedException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * One step of a {@code TransactionPlan}, usually a single transaction.
 *
 * @param description the step's description in the imperative, such as "deploy the Outbox"
 * @param gas an estimate of the gas that the step uses
 * @param isDone checks the chain for the step's effect, so that a repeated command skips completed
 *     steps
 * @param task sends the transaction and waits until it is mined
 * @param permanentEffects the effects that cannot be undone, which the user sees before confirming
 */
public record Step(
    String description, long gas, Check isDone, Task task, List<String> permanentEffects) {
  public Step {
    permanentEffects = List.copyOf(permanentEffects);
  }

  /** Creates a step without permanent effects. */
  public Step(String description, long gas, Check isDone, Task task) {
    this(description, gas, isDone, task, List.of());
  }

  /** Creates a step without a completion check, so that it is never skipped. */
  public Step(String description, long gas, Task task) {
    this(description, gas, () -> false, task);
  }

  /** Returns this step with one more effect that cannot be undone, given as a clause. */
  public Step permanent(String effect) {
    List<String> effects = Stream.concat(permanentEffects.stream(), Stream.of(effect)).toList();
    return new Step(description, gas, isDone, task, effects);
  }

  /** Checks on chain whether a step is complete. */
  @FunctionalInterface
  public interface Check {
    /** Returns whether the step has nothing left to do. */
    boolean holds() throws IOException;
  }

  /** Sends the transactions of a step. */
  @FunctionalInterface
  public interface Task {
    /** Sends the transactions and waits until they are mined. */
    void execute() throws IOException;

    /**
     * Returns a task that runs this task, and ignores its failure if {@code isDoneByOther} shows
     * that another account has completed the step. An {@code UnconfirmedException} is always
     * rethrown, because the transaction may still be mined.
     */
    default Task unlessPreempted(Check isDoneByOther) {
      return () -> {
        try {
          execute();
        } catch (UnconfirmedException pending) {
          throw pending;
        } catch (IOException failure) {
          if (!isDoneByOther.holds()) {
            throw failure;
          }
        }
      };
    }
  }
}
