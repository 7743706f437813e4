package dev.mallard.app.cli;

import dev.mallard.client.NodeApi;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which running nodes a holder's command asks: those at given URLs, or else configured ones. */
final class NodeUrlOptions extends CommandSupport {
  /** The names of these options. */
  static final List<String> NAMES = List.of("--node", "--config");

  @Option(
      names = "--node",
      paramLabel = "URL",
      converter = Converters.Url.class,
      description = "REST address of a node of either chain; repeat it for several.")
  private List<URI> urls = List.of();

  @Mixin private NodeOptions configured = new NodeOptions();

  /** Whether the command line names nodes. */
  boolean isChosen() {
    return NAMES.stream().anyMatch(this::isGiven);
  }

  /**
   * The nodes; none if there is neither a URL nor a configuration.
   *
   * @param folder of the bridge, which may be a local network's
   */
  List<NodeApi> nodes(Path folder, HttpClient http) throws IOException {
    if (urls.isEmpty()) {
      return List.copyOf(configured.nodes(folder, http).values());
    }
    warnOfUnused("with --node", "--config");
    List<NodeApi> nodes = new ArrayList<>();
    for (URI url : urls) {
      require(
          url.getRawQuery() == null && url.getRawUserInfo() == null,
          "--node takes a URL without user, password and query: http://HOST:PORT");
      nodes.add(new NodeApi(url.toString().replaceAll("/+$", ""), http));
    }
    return nodes;
  }
}
