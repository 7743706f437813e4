package dev.mallard.testnet.localnet;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Picks loopback ports that are free now, all different. */
public final class FreePorts {
  /** Below the ports that systems give to outgoing connections. */
  private static final int RANGES_FROM = 20_000;

  private static final int RANGES_TO = 32_000;
  private static final int ATTEMPTS_MAX = 100;

  private FreePorts() {}

  /**
   * Holds all of them open until all are picked, so that none is picked twice.
   *
   * @throws IOException when the machine has no free port
   */
  public static List<Integer> pick(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }

  /**
   * So many ports in a row, for programs that count on from their first one.
   *
   * @return the first
   * @throws IOException when none is found
   */
  public static int range(int count) throws IOException {
    SecureRandom random = new SecureRandom();
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      int first = random.nextInt(RANGES_FROM, RANGES_TO - count);
      if (IntStream.range(first, first + count).allMatch(FreePorts::isFree)) {
        return first;
      }
    }
    throw new IOException(
        "no " + count + " ports in a row are free between " + RANGES_FROM + " and " + RANGES_TO);
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
