package dev.mallard.cli.common;

import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.input.PastedText;
import dev.mallard.stake.registry.Endpoint;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that set a new node's listen address, REST port and folder. */
public final class ListenOptions extends CommandSupport {
  private static final int API_PORT = 8001;
  private static final int PORT_MAX = 65_535;

  @Option(
      names = "--listen-host",
      paramLabel = "ADDRESS",
      description = "Address to listen on (default: ${DEFAULT-VALUE}, all interfaces).")
  private String host = "0.0.0.0";

  @Option(
      names = "--api-port",
      paramLabel = "PORT",
      description = "Port of the REST interface on this machine (default: ${DEFAULT-VALUE}).")
  private int apiPort = API_PORT;

  @Option(
      names = "--dir",
      paramLabel = "FOLDER",
      description = "The folder to write the files to (default: the current folder).")
  private Path folder = Path.of(".");

  public NodeFolder folder() {
    return new NodeFolder(folder, new SecureRandom());
  }

  public String host() {
    return PastedText.trim(host);
  }

  public int apiPort() {
    return apiPort;
  }

  /**
   * Parses {@code --endpoint} and validates it together with the listen options. Values with which
   * the node could not start are usage errors.
   */
  public Endpoint endpoint(String text) {
    Optional<Endpoint> endpoint = Endpoint.parse(PastedText.trim(text));
    require(
        endpoint.isPresent(),
        "--endpoint '" + text + "' is not a host:port that peers could reach");
    require(
        Endpoint.parse((host().contains(":") ? "[" + host() + "]" : host()) + ":1").isPresent()
            && host().chars().filter(c -> c == ':').count() != 1,
        "--listen-host '"
            + host
            + "' is not a host name or IP address; write it without brackets and port");
    require(
        apiPort >= 1 && apiPort <= PORT_MAX,
        "--api-port " + apiPort + " is not between 1 and " + PORT_MAX);
    require(
        apiPort != endpoint.orElseThrow().port(),
        "--api-port " + apiPort + " conflicts with the port of --endpoint: choose another");
    return endpoint.orElseThrow();
  }
}
