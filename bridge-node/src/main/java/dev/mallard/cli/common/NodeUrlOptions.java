package dev.mallard.cli.common;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.config.NodeConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that select which bridge nodes a command queries over REST: the URLs given with
 * {@code --node}, or else the nodes whose configuration files are given with {@code --config} or
 * found in a folder.
 */
public final class NodeUrlOptions extends CommandSupport {
  /** The command-line flags that select nodes. */
  public static final List<String> NAMES = List.of("--node", "--config");

  @Option(
      names = "--node",
      paramLabel = "URL",
      converter = Converters.Url.class,
      description = "REST address of a node of either chain; repeat it for several.")
  private List<URI> urls = List.of();

  @Mixin private NodeOptions configured = new NodeOptions();

  /**
   * A node's REST client, with the settings of its local chain if the node was found through its
   * configuration file.
   */
  record Node(NodeApi api, Optional<NodeConfig.Chain> chain) {}

  /** Returns whether the command line selects nodes explicitly. */
  public boolean isChosen() {
    return NAMES.stream().anyMatch(this::isGiven);
  }

  /**
   * Returns a REST client for each selected node; empty if there is neither a URL nor a
   * configuration.
   *
   * @param folder the folder in which to look for node configurations if no option selects a node
   */
  public List<NodeApi> nodes(Path folder) throws IOException {
    return nodesWithChains(folder).stream().map(Node::api).toList();
  }

  /**
   * Returns a REST client for each selected node, keyed by the name of the node's folder or else by
   * its URL.
   */
  public Map<String, NodeApi> nodesByName(Path folder) throws IOException {
    if (urls.isEmpty()) {
      return configured.nodes(folder);
    }
    Map<String, NodeApi> named = new TreeMap<>();
    nodes(folder).forEach(node -> named.put(node.url(), node));
    return named;
  }

  /**
   * Returns a REST client for each selected node, with the settings of the node's chain if it was
   * found through its configuration file.
   */
  List<Node> nodesWithChains(Path folder) throws IOException {
    List<Node> nodes = new ArrayList<>();
    if (urls.isEmpty()) {
      for (NodeConfig config : configured.configs(folder).values()) {
        nodes.add(new Node(NodeApi.of(config.api()), Optional.of(config.chain())));
      }
      return nodes;
    }
    warnOfUnused("with --node", "--config");
    for (URI url : urls) {
      require(
          url.getRawQuery() == null && url.getRawUserInfo() == null,
          "--node takes a URL without user, password and query: http://HOST:PORT or https://HOST/PATH");
      nodes.add(new Node(NodeApi.remote(url), Optional.empty()));
    }
    return nodes;
  }
}
