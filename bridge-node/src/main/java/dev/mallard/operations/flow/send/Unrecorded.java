package dev.mallard.operations.flow.send;

import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Work;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends the transactions of test networks, without a record or a confirmation. It refuses all other
 * {@linkplain TransactionPort#maySendUnrecorded accounts}, because a repeat could pay again.
 */
public final class Unrecorded {
  private Unrecorded() {}

  /** Takes all steps of a plan, including those that are done. */
  public static void run(Plan plan) throws IOException {
    run(plan, _ -> {});
  }

  /** Like {@link #run(Plan)}, with a line of progress for each step, and during long waits. */
  public static void run(Plan plan, Consumer<String> progress) throws IOException {
    requireDone(Executor.unrecorded().run(plan, progress));
  }

  /** Does the work of one step. */
  public static void run(Work work) throws IOException {
    requireDone(Executor.unrecorded().run(work));
  }

  /** Sends one transaction, and returns its result. */
  public static <R> R send(Work.PlannedTransaction<R> transaction) throws IOException {
    List<R> results = new ArrayList<>();
    run(transaction.then(results::add));
    return results.getFirst();
  }

  private static void requireDone(Execution outcome) throws IOException {
    if (outcome instanceof Execution.Skipped(String reason)) {
      throw new IOException(reason);
    }
  }
}
