package dev.mallard.testnet.harness.process;

/** Runs a cleanup task if the JVM shuts down before this object is closed. */
public final class ShutdownHook implements AutoCloseable {
  private final Thread hook;

  /** Registers the task as a shutdown hook. */
  public ShutdownHook(Runnable cleanup) {
    this.hook = new Thread(cleanup, "cleanup");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Returns whether the JVM has begun to shut down, after which it accepts no hooks. */
  public static boolean isShuttingDown() {
    try (ShutdownHook _ = new ShutdownHook(() -> {})) {
      return false;
    } catch (IllegalStateException refused) {
      return true;
    }
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // The JVM is shutting down, so the hook is already running.
    }
  }
}
