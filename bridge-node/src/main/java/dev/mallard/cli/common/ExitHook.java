package dev.mallard.cli.common;

/** Registers cleanup that must run before the process exits, for example on SIGTERM or SIGINT. */
@FunctionalInterface
public interface ExitHook {
  /**
   * Registers {@code work} to run when the process is asked to exit. The process waits for it to
   * finish.
   */
  void atExit(Thread work);

  /** Returns an implementation that uses the JVM's shutdown hooks. */
  static ExitHook ofProcess() {
    return Runtime.getRuntime()::addShutdownHook;
  }
}
