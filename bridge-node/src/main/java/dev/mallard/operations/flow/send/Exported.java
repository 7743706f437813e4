package dev.mallard.operations.flow.send;

import java.util.List;

/**
 * Ends a command whose next transactions wait in a file. It is unchecked because it is no failure:
 * the handlers that retry a failed step, or go on to the next one, must not see it.
 */
public final class Exported extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Report report;

  /**
   * The {@code --json} document of such a command.
   *
   * @param exported the file's path
   * @param isNew false if an earlier run has written the same file
   */
  public record Report(String exported, boolean isNew, String account, List<String> descriptions) {}

  /** Ends a command whose last exported transaction has executed. */
  public static final class Complete extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Complete() {
      super("the exported transactions have executed");
    }
  }

  Exported(Report report) {
    super(report.exported());
    this.report = report;
  }

  public Report report() {
    return report;
  }
}
