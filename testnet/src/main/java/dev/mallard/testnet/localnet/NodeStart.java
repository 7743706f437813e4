package dev.mallard.testnet.localnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Starts node processes. */
public final class NodeStart {
  private NodeStart() {}

  /** Starts one, in the folder of its configuration. */
  public static ChildProcess process(String name, Path config, NetworkFolder folder)
      throws StartFailedException {
    return process(JavaCommand.MAIN, name, config, folder);
  }

  static ChildProcess process(String main, String name, Path config, NetworkFolder folder)
      throws StartFailedException {
    Path nodeFolder = Optional.ofNullable(config.getParent()).orElseThrow();
    Path temporary = folder.temporaryFiles(name);
    try {
      Files.createDirectories(temporary);
    } catch (IOException refused) {
      throw new StartFailedException(name + " has no folder for temporary files: " + refused);
    }
    return ChildProcess.start(
        name, JavaCommand.node(main, config, temporary), nodeFolder, folder.log(name));
  }
}
