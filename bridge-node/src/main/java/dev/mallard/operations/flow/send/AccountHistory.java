package dev.mallard.operations.flow.send;

import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a command's runs have sent from one account. These are facts for planning, and reading them
 * makes no request. The default methods describe an account without records.
 */
public interface AccountHistory {
  /** The history of an account without records. */
  AccountHistory NONE = new AccountHistory() {};

  /** Returns the transaction with which an earlier run has executed the labelled step. */
  default Optional<TransactionRecord> executed(String label) {
    return Optional.empty();
  }

  /**
   * Returns this command's newest transaction whose label has the prefix, and that has executed or
   * may still. A planner can store in the rest of the label the values from which it planned the
   * step.
   */
  default Optional<TransactionRecord> newest(String prefix) {
    return Optional.empty();
  }

  /** Removes the labels with the prefix from this command's records. */
  default void forget(String prefix) {}

  /**
   * Returns the nonce of an earlier run's pending transaction that the account's next transaction
   * will replace, if there is one.
   */
  default Optional<Long> supersededSlot() {
    return Optional.empty();
  }

  /** Labels a step, which then counts as done if an earlier run has executed it. */
  default Step once(Step step, String label) {
    return step.labelled(label)
        .with(() -> executed(label).isPresent() || step.isDone().holds(), step.work());
  }

  /**
   * Gives the labels to the plan's last steps, in order. Each of these steps then counts as done if
   * an earlier run has executed it.
   */
  default Plan once(Plan plan, List<String> labels) {
    List<Step> steps = new ArrayList<>(plan.steps());
    int index = steps.size() - labels.size();
    for (String label : labels) {
      steps.set(index, once(steps.get(index), label));
      index++;
    }
    return plan.with(steps);
  }
}
