package dev.mallard.testnet.harness.node;

import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The program that a local network's bridge nodes run. */
public sealed interface NodeProgram {
  /** Starts a node process in the folder of its configuration file. */
  ChildProcess start(String name, Path config, NetworkFolder folder) throws IOException;

  /** A class on this process's class path, such as {@link JavaCommand#INSTALLED}. */
  record MainClass(String main) implements NodeProgram {
    @Override
    public ChildProcess start(String name, Path config, NetworkFolder folder) throws IOException {
      return NodeLauncher.start(main, name, config, folder);
    }
  }

  /**
   * The script {@code bin/mallard} of an unpacked release package, which chooses the Java runtime
   * and its options.
   */
  record Launcher(Path script) implements NodeProgram {
    @Override
    public ChildProcess start(String name, Path config, NetworkFolder folder) throws IOException {
      return ChildProcess.start(
          name,
          command("run", "--config", config.toString()),
          config.resolveSibling(""),
          folder.log(name));
    }

    /** Returns the command line that runs the package with the given arguments. */
    public List<String> command(String... arguments) {
      return Stream.concat(Stream.of(script.toAbsolutePath().toString()), Stream.of(arguments))
          .toList();
    }
  }
}
