package dev.mallard.testnet.localnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

  CachedFolder {
    sources = List.copyOf(sources);
    commands = List.copyOf(commands);
  }

  /** The folder. It is filled unless an earlier run did that to the end. */
  Path ready(Path cache, Progress progress, LocalChain.OnStarted onStarted) throws IOException {
    Path folder = cache.resolve(name + "-" + GoProgram.hash(sources));
    Path done = folder.resolve("done");
    Files.createDirectories(cache);
    Build build = new Build(work, progress, onStarted);
    build.exclusively(
        cache.resolve(name + ".lock"),
        () -> {
          if (!Files.exists(done)) {
            fill(folder, build);
            Files.createFile(done);
          }
        });
    return folder;
  }

  private void fill(Path folder, Build build) throws IOException {
    NetworkFolder.deleteTree(folder);
    Files.createDirectories(folder);
    for (Path source : sources) {
      Files.copy(source, folder.resolve(source.getFileName()));
    }
    Path log = folder.resolve("build.log");
    build.progress().onStep(work + ": a few minutes, only this once (log: " + log + ")");

    for (List<String> command : commands) {
      if (!build.run(command, folder, log, _ -> "")) {
        throw new StartFailedException(
            work + " failed: " + remedy + "; " + log + " ends:\n" + ChildProcess.tail(log));
      }
    }
  }
}
