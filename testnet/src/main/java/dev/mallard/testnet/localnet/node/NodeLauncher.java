package dev.mallard.testnet.localnet.node;

import dev.mallard.testnet.localnet.process.ChildProcess;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Starts node processes. */
public final class NodeLauncher {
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
    return ChildProcess.start(name, command, config.resolveSibling(""), folder.log(name));
  }
}
