package dev.mallard.testnet.app;

import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --dir} option of commands that operate on a running network. */
final class FolderOption {
  @Option(
      names = "--dir",
      paramLabel = "FOLDER",
      description = "Folder of the network (default: " + NetworkFolder.DEFAULT + ").")
  private @Nullable Path dir;

  NetworkFolder folder() {
    return new NetworkFolder(dir == null ? Path.of(NetworkFolder.DEFAULT) : dir);
  }

  /** Opens the network in the selected folder. */
  LocalNetwork network() throws IOException {
    return LocalNetwork.view(folder());
  }

  /**
   * Returns the option as text to append to a suggested command, or an empty string if the user did
   * not give it.
   */
  String flag() {
    return dir == null ? "" : " --dir " + dir;
  }
}
