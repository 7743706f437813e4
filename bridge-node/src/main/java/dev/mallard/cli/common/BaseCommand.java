package dev.mallard.cli.common;

import java.util.concurrent.Callable;

/** The base class of CLI commands. Its {@code call} method returns an {@link ExitCode} value. */
public abstract class BaseCommand extends CommandSupport implements Callable<Integer> {

  /** Prints the final lines of a successful command, and returns {@link ExitCode#OK}. */
  protected final int done(String... lines) {
    println(lines);
    return ExitCode.OK;
  }
}
