package dev.mallard.cli.common;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.operations.family.ConfiguredChains;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/**
 * The {@code --config} option, which selects the running nodes to query by their configuration
 * files. Without it, the node configured in the bridge's folder is selected, or all nodes if that
 * folder is a local test network.
 */
public final class NodeOptions {
  /** The default file name of a node's configuration. */
  static final String CONFIG = "node.toml";

  /** The sub-folder of a local test network that holds one folder per node. */
  private static final String NODES = "nodes";

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "The configuration of a running node to query over REST (default: node.toml, if"
              + " present).")
  private List<Path> files = List.of();

  /**
   * Returns a REST client for each selected node, by node name; empty if no configuration is found.
   *
   * @param folder the folder in which to look for node configurations if {@code --config} was not
   *     given
   */
  public Map<String, NodeApi> nodes(Path folder) throws IOException {
    Map<String, NodeApi> nodes = new TreeMap<>();
    for (Map.Entry<String, NodeConfig> node : configs(folder).entrySet()) {
      // Reading the chain files makes their names known to the report.
      var _ = ConfiguredChains.valid(node.getValue());
      nodes.put(node.getKey(), NodeApi.of(node.getValue().api()));
    }
    return nodes;
  }

  /** Returns the configuration of each selected node, by node name. */
  Map<String, NodeConfig> configs(Path folder) throws IOException {
    Map<String, NodeConfig> nodes = new TreeMap<>();
    for (Path file : files.isEmpty() ? findConfigFiles(folder) : files) {
      switch (ConfigFile.read(file, System.getenv(), Map.of())) {
        case ConfigResult.Valid valid ->
            nodes.put(
                nodes.containsKey(nameOf(file)) ? file.toString() : nameOf(file), valid.config());
        case ConfigResult.Invalid invalid ->
            throw new IOException(
                file
                    + " has errors ("
                    + invalid.errors().getFirst().key()
                    + "): see `mallard check --config "
                    + file
                    + "`");
      }
    }
    return nodes;
  }

  private static List<Path> findConfigFiles(Path folder) throws IOException {
    Path own = folder.resolve(CONFIG);
    if (Files.exists(own)) {
      return List.of(own);
    }
    List<Path> found = new ArrayList<>();
    Path nodes = folder.resolve(NODES);
    if (Files.isDirectory(nodes)) {
      try (DirectoryStream<Path> nodeFolders = Files.newDirectoryStream(nodes)) {
        nodeFolders.forEach(nodeFolder -> found.add(nodeFolder.resolve(CONFIG)));
      }
    }
    found.removeIf(config -> !Files.exists(config));
    return List.copyOf(found);
  }

  private static String nameOf(Path file) {
    return Optional.ofNullable(file.toAbsolutePath().getParent())
        .map(Path::getFileName)
        .map(Path::toString)
        .orElse(CONFIG);
  }
}
