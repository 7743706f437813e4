package dev.mallard.testnet.app;

import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkFolder;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --dir}, for commands that work on a running network. */
final class FolderOption {
  @Option(
      names = "--dir",
      paramLabel = "FOLDER",
      description = "Folder of the network (default: " + NetworkFolder.DEFAULT + ").")
  private @Nullable Path dir;

  NetworkFolder folder() {
    return new NetworkFolder(dir == null ? Path.of(NetworkFolder.DEFAULT) : dir);
  }

  /** The network in that folder. */
  LocalNetwork network() throws IOException {
    return LocalNetwork.view(folder());
  }

  /** How a user repeats the choice in another command. */
  String flag() {
    return dir == null ? "" : " --dir " + dir;
  }
}
