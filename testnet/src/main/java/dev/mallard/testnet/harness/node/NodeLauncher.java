package dev.mallard.testnet.harness.node;

import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Starts node processes. */
public final class NodeLauncher {
  /** The file in a node's temporary folder that lists its {@link JvmOptions#differences}. */
  private static final String DIFFERENCES = "jvm-differences";

  private NodeLauncher() {}

  /** Starts a node process in the folder of its configuration file. */
  public static ChildProcess start(String name, Path config, NetworkFolder folder)
      throws IOException {
    return start(JavaCommand.MAIN, name, config, folder);
  }

  public static ChildProcess start(String main, String name, Path config, NetworkFolder folder)
      throws IOException {
    Path temporary = Files.createDirectories(folder.temporaryFiles(name));
    List<String> command = JavaCommand.node(main, config, temporary);
    Files.write(temporary.resolve(DIFFERENCES), JvmOptions.ofCommand(command).differences());
    return ChildProcess.start(name, command, config.resolveSibling(""), folder.log(name));
  }

  /**
   * Returns a notice for the user if any of the named nodes was last started with other JVM options
   * than those of the release package.
   */
  public static Optional<String> jvmNotice(List<String> names, NetworkFolder folder)
      throws IOException {
    Set<String> differences = new LinkedHashSet<>();
    for (String name : names) {
      Path file = folder.temporaryFiles(name).resolve(DIFFERENCES);
      if (!Files.exists(file)) {
        return Optional.of(
            "the nodes may not use the shipped JVM options: those of "
                + name
                + " were not recorded");
      }
      differences.addAll(Files.readAllLines(file));
    }
    return new JvmOptions(List.copyOf(differences)).notice("the nodes");
  }
}
