package dev.mallard.chain;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;

/** Finds free ports for the servers that tests start. */
public final class TestPorts {
  private TestPorts() {}

  /**
   * Returns a free port below the ephemeral range. An outgoing connection could take an ephemeral
   * port before the server binds it.
   */
  public static int free() throws IOException {
    for (int attempt = 1; ; attempt++) {
      int port = new SecureRandom().nextInt(10_000, 20_000);
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return socket.getLocalPort();
      } catch (BindException taken) {
        if (attempt == 100) {
          throw taken;
        }
      }
    }
  }
}
