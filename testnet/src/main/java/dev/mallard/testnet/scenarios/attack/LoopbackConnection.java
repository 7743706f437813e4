package dev.mallard.testnet.scenarios.attack;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A raw TCP connection to a local port from one of this machine's loopback addresses. It carries
 * arbitrary bytes.
 */
final class LoopbackConnection implements AutoCloseable {
  /**
   * The number of source addresses, from 127.0.0.2 on. 127.0.0.1 is reserved for honest programs.
   */
  private static final int ADDRESSES = 250;

  private static final int CONNECT_MILLIS_MAX = 2_000;

  private final AttackContext context;
  private final Socket socket;

  private LoopbackConnection(AttackContext context, Socket socket) {
    this.context = context;
    this.socket = socket;
  }

  /**
   * Connects to a port on this machine. {@code from} selects the source address: 0 is 127.0.0.2, 1
   * is 127.0.0.3, and so on, wrapping around after 250 addresses.
   */
  static LoopbackConnection open(AttackContext context, int from, int port) throws IOException {
    Socket socket = context.track(new Socket());
    try {
      byte[] source = {127, 0, 0, (byte) (2 + from % ADDRESSES)};
      socket.bind(new InetSocketAddress(InetAddress.getByAddress(source), 0));
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS_MAX);
      socket.setTcpNoDelay(true);
      return new LoopbackConnection(context, socket);
    } catch (IOException refused) {
      context.release(socket);
      throw refused;
    }
  }

  Socket socket() {
    return socket;
  }

  void write(String text) throws IOException {
    write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** Reads and discards input until the node closes the connection. */
  void awaitEnd() throws IOException {
    socket.getInputStream().transferTo(OutputStream.nullOutputStream());
  }

  @Override
  public void close() throws IOException {
    context.release(socket);
  }
}
