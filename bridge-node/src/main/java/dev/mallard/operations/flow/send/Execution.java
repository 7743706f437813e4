package dev.mallard.operations.flow.send;

import java.util.List;

/** What the {@link Executor} has done with some plans. */
public sealed interface Execution {
  /** Returns whether the plans have no step left, so that the command can go on. */
  default boolean isDone() {
    return this instanceof Executed;
  }

  /**
   * All steps are done.
   *
   * @param transactions the ids that blocks include; none if nothing had to be sent
   */
  record Executed(List<String> transactions) implements Execution {
    public Executed {
      transactions = List.copyOf(transactions);
    }
  }

  /** Some steps were left out, because they cost too much. The others of their plan are done. */
  record Skipped(String reason) implements Execution {}

  /** This is a dry run. */
  record OnlyShown() implements Execution {}

  /** The user has not confirmed the plans. */
  record Declined() implements Execution {}

  /** The next transactions wait in a file, so nothing that depends on them can follow. */
  record Exported(ExportedFile file) implements Execution {}

  /** The last transaction that an earlier run exported has executed, which ends the command. */
  record Completed() implements Execution {}

  /**
   * A file of unsigned transactions. It is the {@code --json} document of the command.
   *
   * @param exported the file's path
   * @param isNew false if an earlier run has written the same file
   */
  record ExportedFile(String exported, boolean isNew, String account, List<String> descriptions) {}
}
