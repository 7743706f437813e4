package dev.mallard.testnet.localnet;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * A folder that commands fill on first use. It is kept under the hash of their sources.
 *
 * @param name the beginning of the folder's name
 * @param work for people: "installing Lodestar"
 * @param sources files that the commands find copies of in the folder
 * @param commands run in the folder, one after the other
 * @param remedy what to do if one fails
 */
record CachedFolder(
    String name, String work, List<Path> sources, List<List<String>> commands, String remedy) {
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);

  CachedFolder {
    sources = List.copyOf(sources);
    commands = List.copyOf(commands);
  }

  /** The folder. It is filled unless an earlier run did that to the end. */
  Path ready(Path cache, Progress progress, LocalChain.OnStarted onStarted)
      throws IOException, StartFailedException {
    Path folder = cache.resolve(name + "-" + GoProgram.hash(sources));
    Path done = folder.resolve("done");
    Files.createDirectories(cache);
    try (FileChannel door =
        FileChannel.open(
            cache.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (door.tryLock() == null) {
        progress.onStep("another program is " + work + ", waiting for it");
        door.lock();
      }
      if (!Files.exists(done)) {
        fill(folder, progress, onStarted);
        Files.createFile(done);
      }
    }
    return folder;
  }

  private void fill(Path folder, Progress progress, LocalChain.OnStarted onStarted)
      throws IOException, StartFailedException {
    NetworkFolder.deleteTree(folder);
    Files.createDirectories(folder);
    for (Path source : sources) {
      Files.copy(source, folder.resolve(source.getFileName()));
    }
    Path log = folder.resolve("build.log");
    progress.onStep(work + ": a few minutes, only this once (log: " + log + ")");
    long begin = System.nanoTime();
    for (List<String> command : commands) {
      Process process = ChildProcess.launch(work, command, folder, log);
      try (ChildProcess child = new ChildProcess(work, log, process.toHandle())) {
        onStarted.onStarted(child);
        while (!Await.until(HEARTBEAT, () -> !process.isAlive())
            && !Thread.currentThread().isInterrupted()) {
          progress.onStep(
              "  ... " + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s");
        }
      }
      if (process.isAlive() || process.exitValue() != 0) {
        throw new StartFailedException(
            work + " failed: " + remedy + "; " + log + " ends:\n" + ChildProcess.tail(log));
      }
    }
  }
}
