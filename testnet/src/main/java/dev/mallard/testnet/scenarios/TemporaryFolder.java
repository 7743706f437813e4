package dev.mallard.testnet.scenarios;

import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.ShutdownHook;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A benchmark's folder for anything other than a local network, which {@link ScenarioRunner} cleans
 * up. The folder is removed when it is closed, or when the JVM is terminated (Ctrl-C, SIGTERM).
 */
public final class TemporaryFolder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryFolder.class);
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(10);

  private final Path path;
  private final ShutdownHook hook;
  private volatile Runnable stopWriters = () -> {};

  /** Creates a folder in the system's temporary directory. */
  public TemporaryFolder(String prefix) throws IOException {
    this(Path.of(System.getProperty("java.io.tmpdir")), prefix);
  }

  public TemporaryFolder(Path parent, String prefix) throws IOException {
    this.path = Files.createTempDirectory(parent, prefix);
    try {
      this.hook = new ShutdownHook(this::remove);
    } catch (IllegalStateException shuttingDown) {
      Files.delete(path);
      throw shuttingDown;
    }
  }

  public Path path() {
    return path;
  }

  /** Sets the task that stops the processes which write to the folder. It may run twice. */
  public void beforeRemoval(Runnable stop) {
    stopWriters = stop;
  }

  private synchronized void remove() {
    stopWriters.run();
    // The removal is retried, because a thread or a process that is ending may still write files.
    Await.failure(REMOVAL_TIMEOUT, Await.POLL, this::tryRemove)
        .ifPresent(error -> LOG.warn("cannot remove {}{}", path, error));
  }

  private boolean tryRemove() throws IOException {
    NetworkFolder.deleteTree(path);
    return !Files.exists(path);
  }

  /**
   * Removes the folder. A failure is only logged, so that the run's results are not lost to an
   * exception.
   */
  @Override
  public void close() {
    remove();
    hook.close();
  }
}
