package dev.mallard.testnet.harness.toolchain;

import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * A build or installation that fills the user's cache on first use, and takes minutes.
 *
 * @param description a description for progress messages, such as "installing Lodestar"
 */
record BuildTask(String description, Progress progress, OnStarted onStarted) {
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);

  /**
   * Runs an action while holding a file lock, after waiting for any other process that holds it.
   */
  void exclusively(Path lock, Action action) throws IOException {
    try (FileChannel file =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (file.tryLock() == null) {
        progress.onStep("another process is " + description + ", waiting for it");
        file.lock();
      }
      action.run();
    }
  }

  /**
   * Runs a command to completion with periodic progress lines, and returns whether it succeeded.
   *
   * @param detail derives the suffix of each progress line from the log file
   */
  boolean run(List<String> command, Path folder, Path log, Parallel.Task<Path, String> detail)
      throws IOException {
    long begin = System.nanoTime();
    Process process = ChildProcess.launch(description, command, folder, log);
    try (ChildProcess child = new ChildProcess(description, log, process.toHandle())) {
      onStarted.onStarted(child);
      while (!Await.until(PROGRESS_INTERVAL, () -> !process.isAlive())
          && !Thread.currentThread().isInterrupted()) {
        long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
        progress.onStep("  ... " + seconds + " s" + detail.apply(log));
      }
    }
    return !process.isAlive() && process.exitValue() == 0;
  }
}
