package dev.mallard.cli.common;

import dev.mallard.operations.flow.send.Execution;

/** The exit codes of the {@code mallard} process. Codes 69, 70, 75 and 78 follow sysexits.h. */
public final class ExitCode {
  /** The command succeeded. */
  public static final int OK = 0;

  /** The command or one of its checks failed, or the node could not start. */
  public static final int FAILED = 1;

  /** The arguments are invalid. This is picocli's default code for usage errors. */
  public static final int USAGE = 2;

  /** An audit could not read a chain or its file, and has no verdict. */
  public static final int UNAVAILABLE = 69;

  /** The command ended with an unexpected error, which is a bug, and has no result. */
  public static final int SOFTWARE = 70;

  /** An operator or another account must act, or exported transactions must execute. */
  public static final int UNFINISHED = 75;

  /** The configuration has errors, so restarting will not help. */
  public static final int CONFIG = 78;

  private ExitCode() {}

  /** Returns the code of a command that ends with this execution of its plans. */
  public static int of(Execution end) {
    return switch (end) {
      case Execution.Executed _, Execution.OnlyShown _, Execution.Completed _ -> OK;
      case Execution.Declined _, Execution.Skipped _ -> FAILED;
      case Execution.Exported _ -> UNFINISHED;
    };
  }
}
