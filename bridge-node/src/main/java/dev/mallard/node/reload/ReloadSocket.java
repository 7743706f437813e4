package dev.mallard.node.reload;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Unix domain socket in the data folder, on which each connection asks the node to reload its
 * configuration. The node responds with the outcome's name and further lines of text. Only the
 * node's user and root can reach the socket.
 */
public final class ReloadSocket implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReloadSocket.class);
  private static final String FOLDER = "control";
  private static final String NAME = "reload.sock";
  private static final int RESPONSE_BYTES_MAX = 1 << 20;

  /**
   * The longest socket path that is used directly. Operating systems allow only a few bytes more.
   */
  private static final int PATH_BYTES_MAX = 100;

  private final Path file;
  private final ServerSocketChannel server;

  private interface Use {
    void of(UnixDomainSocketAddress address) throws IOException;
  }

  private ReloadSocket(Path file, ServerSocketChannel server) {
    this.file = file;
    this.server = server;
  }

  /**
   * Serves requests one at a time. The caller must hold the data folder's lock, because this
   * replaces the socket of an earlier run.
   */
  public static ReloadSocket listen(Path dataFolder, Supplier<ReloadResult> reload)
      throws IOException {
    Path folder = Files.createDirectories(dataFolder.resolve(FOLDER));
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    Files.deleteIfExists(folder.resolve(NAME));
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      withAddress(folder, server::bind);
    } catch (IOException failed) {
      server.close();
      throw failed;
    }
    ReloadSocket socket = new ReloadSocket(folder.resolve(NAME), server);
    Thread.ofPlatform().daemon().name("reload").start(() -> socket.serve(reload));
    return socket;
  }

  /** Asks the node with this data folder to reload, and returns empty if no node listens there. */
  public static Optional<ReloadResult> request(Path dataFolder) throws IOException {
    Path folder = dataFolder.resolve(FOLDER);
    if (Files.notExists(folder.resolve(NAME))) {
      return Optional.empty();
    }
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      try {
        withAddress(folder, channel::connect);
      } catch (ConnectException killed) {
        return Optional.empty();
      } catch (IOException denied) {
        throw new IOException(
            ("cannot reach the node at " + folder.resolve(NAME) + " (" + denied.getMessage() + ")")
                + ": run the command as the node's user",
            denied);
      }
      byte[] response = Channels.newInputStream(channel).readNBytes(RESPONSE_BYTES_MAX);
      return Optional.of(parse(new String(response, StandardCharsets.UTF_8).lines().toList()));
    }
  }

  private static ReloadResult parse(List<String> lines) throws IOException {
    for (ReloadResult.Outcome outcome : ReloadResult.Outcome.values()) {
      if (!lines.isEmpty() && lines.getFirst().equals(outcome.name())) {
        return new ReloadResult(outcome, lines.subList(1, lines.size()));
      }
    }
    throw new IOException("the node gave no result: see its log");
  }

  /**
   * Passes the socket's address to {@code use}. If the path is too long for a socket address, it
   * goes through a temporary symbolic link to the folder.
   */
  private static void withAddress(Path folder, Use use) throws IOException {
    Path file = folder.resolve(NAME);
    if (file.toString().getBytes(StandardCharsets.UTF_8).length <= PATH_BYTES_MAX) {
      use.of(UnixDomainSocketAddress.of(file));
      return;
    }
    Path temporary = Files.createTempDirectory("mallard");
    Path link = temporary.resolve(FOLDER);
    try {
      Files.createSymbolicLink(link, folder.toAbsolutePath());
      use.of(UnixDomainSocketAddress.of(link.resolve(NAME)));
    } finally {
      Files.deleteIfExists(link);
      Files.delete(temporary);
    }
  }

  private void serve(Supplier<ReloadResult> reload) {
    while (true) {
      SocketChannel client;
      try {
        client = server.accept();
      } catch (ClosedChannelException closed) {
        return;
      } catch (IOException failed) {
        LOG.error("`mallard reload` no longer works: {}", failed.getMessage());
        return;
      }
      try (client) {
        ReloadResult result = reload.get();
        Stream<String> lines =
            Stream.concat(Stream.of(result.outcome().name()), result.lines().stream());
        Channels.newOutputStream(client)
            .write(String.join("\n", lines.toList()).getBytes(StandardCharsets.UTF_8));
      } catch (IOException gone) {
        LOG.debug("could not return the result of a reload: {}", gone.getMessage());
      } catch (RuntimeException bug) {
        LOG.error("the reload failed. Please report this bug with the log", bug);
      }
    }
  }

  @Override
  public void close() {
    try {
      server.close();
      Files.deleteIfExists(file);
    } catch (IOException failed) {
      LOG.debug("the next start replaces {}: {}", file, failed.getMessage());
    }
  }
}
