package dev.mallard.testnet.app;

import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --dir} option of commands that operate on a running network. */
final class FolderOption implements ChainName.Directory {
  @Option(
      names = "--dir",
      paramLabel = "FOLDER",
      description = "Folder of the network (default: " + NetworkFolder.DEFAULT + ").")
  private @Nullable Path dir;

  NetworkFolder folder() {
    return new NetworkFolder(dir == null ? Path.of(NetworkFolder.DEFAULT) : dir);
  }

  @Override
  public List<ChainDescriptor> findDescriptors() throws IOException {
    List<ChainDescriptor> chains = new ArrayList<>();
    for (Path file : BridgeOptions.filesIn(folder().root())) {
      chains.add(Families.read(file));
    }
    return chains;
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
