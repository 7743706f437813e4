package dev.mallard.app.cli;

import java.util.concurrent.Callable;

/** A command; it returns its {@link ExitCode}. */
public abstract class BaseCommand extends CommandSupport implements Callable<Integer> {

  /** Prints the last lines of a command that has succeeded. */
  protected final int done(String... lines) {
    println(lines);
    return ExitCode.OK;
  }
}
