package dev.mallard.testnet.harness.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Hands out loopback ports for servers that start later.
 *
 * <p>A port is unused until its server starts, and again while the server restarts. Two rules keep
 * other programs from taking it meanwhile. First, the ports lie below the operating system's
 * ephemeral range. Second, all processes of a user record the next port to try in one shared
 * temporary file, so a port is handed out again only after the whole range has been used. If that
 * file cannot be opened, the search starts at a random port.
 */
public final class FreePorts {
  private static final int FIRST = 20_000;
  private static final int END = 32_000;

  private static final Path CURSOR =
      Path.of(
          System.getProperty("java.io.tmpdir"),
          "mallard-ports-" + Integer.toHexString(System.getProperty("user.name", "").hashCode()));

  private FreePorts() {}

  /**
   * Returns {@code count} different free ports.
   *
   * @throws IOException if there are not enough
   */
  public static List<Integer> pick(int count) throws IOException {
    int first = range(count);
    return IntStream.range(first, first + count).boxed().toList();
  }

  /**
   * Returns the first of {@code count} consecutive free ports.
   *
   * @throws IOException if there are not enough
   */
  public static int range(int count) throws IOException {
    return range(count, CURSOR);
  }

  /**
   * Returns the first of {@code count} consecutive free ports, searching from the port stored in
   * the file {@code cursor}, and stores the port after them there. A file lock excludes other
   * processes, and {@code synchronized} excludes other threads.
   */
  static synchronized int range(int count, Path cursor) throws IOException {
    FileChannel file;
    try {
      file =
          FileChannel.open(
              cursor,
              StandardOpenOption.CREATE,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              LinkOption.NOFOLLOW_LINKS);
    } catch (IOException unusable) {
      return search(randomPort(), count);
    }
    try (file;
        FileLock _ = file.lock()) {
      ByteBuffer stored = ByteBuffer.allocate(Integer.BYTES);
      int next = file.read(stored, 0) == Integer.BYTES ? stored.getInt(0) : 0;
      int first = search(next >= FIRST && next <= END ? next : randomPort(), count);
      file.write(stored.clear().putInt(0, first + count), 0);
      return first;
    }
  }

  private static int search(int from, int count) throws IOException {
    int run = 0;
    for (int step = 0; step < END - FIRST + count; step++) {
      int port = FIRST + (from - FIRST + step) % (END - FIRST);
      if (port == FIRST) {
        run = 0;
      }
      run = isFree(port) ? run + 1 : 0;
      if (run >= count) {
        return port - count + 1;
      }
    }
    throw new IOException(
        "cannot find " + count + " consecutive free ports between " + FIRST + " and " + END);
  }

  private static int randomPort() {
    return new SecureRandom().nextInt(FIRST, END);
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
