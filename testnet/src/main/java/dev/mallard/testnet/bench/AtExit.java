package dev.mallard.testnet.bench;

/** Tidies up when the process ends before its work does; closed when that is done. */
public final class AtExit implements AutoCloseable {
  private final Thread hook;

  /** From now on. */
  public AtExit(Runnable tidyUp) {
    this.hook = new Thread(tidyUp, "bench-exit");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // it runs already
    }
  }
}
