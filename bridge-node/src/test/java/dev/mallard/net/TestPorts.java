package dev.mallard.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Allocates ports for servers that a test starts later, or never starts. */
public final class TestPorts {
  /**
   * The start of the port range. The range is below the ephemeral ports, which another socket could
   * take before the server listens.
   */
  private static final int FIRST = 10_000;

  private static final int COUNT = 10_000;
  private static final AtomicInteger NEXT = new AtomicInteger(new SecureRandom().nextInt(COUNT));

  private TestPorts() {}

  /** Returns a free port that differs from the ones returned before. */
  public static int free() {
    for (int attempt = 0; attempt < COUNT; attempt++) {
      int port = FIRST + NEXT.getAndIncrement() % COUNT;
      if (isFree(port)) {
        return port;
      }
    }

    throw new IllegalStateException("no port is free");
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
