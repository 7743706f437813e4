package dev.mallard.testnet.harness.toolchain;

import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A folder in the user's cache that is filled on first use by running a list of commands. Its name
 * includes a hash of the source files, so changed sources get a new folder.
 *
 * @param name the prefix of the folder's name
 * @param description a description for progress messages, such as "installing Lodestar"
 * @param sources the files that are copied into the folder for the commands
 * @param commands the commands to run in the folder, in order
 * @param remedy the advice to show if a command fails
 */
record CachedFolder(
    String name,
    String description,
    List<Path> sources,
    List<List<String>> commands,
    String remedy) {

  CachedFolder {
    sources = List.copyOf(sources);
    commands = List.copyOf(commands);
  }

  /**
   * Returns the folder's path. First runs the commands that fill it, unless they have already
   * succeeded for the current sources.
   */
  Path ensureFilled(Path cache, Progress progress, OnStarted onStarted) throws IOException {
    Path folder = cache.resolve(name + "-" + GoProgram.hash(sources));
    Path done = folder.resolve("done");
    Files.createDirectories(cache);
    BuildTask build = new BuildTask(description, progress, onStarted);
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

  private void fill(Path folder, BuildTask build) throws IOException {
    NetworkFolder.deleteTree(folder);
    Files.createDirectories(folder);
    for (Path source : sources) {
      Files.copy(source, folder.resolve(source.getFileName()));
    }
    Path log = folder.resolve("build.log");
    build
        .progress()
        .onStep(description + ": takes a few minutes, on first use only (log: " + log + ")");

    for (List<String> command : commands) {
      if (!build.run(command, folder, log, _ -> "")) {
        throw new StartFailedException(
            description
                + " failed: "
                + remedy
                + "; "
                + log
                + " ends with:\n"
                + ChildProcess.tail(log));
      }
    }
  }
}
