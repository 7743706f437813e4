package dev.mallard.chain.evm;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy to a local port, whose connections a test can close, refuse or mute. */
public final class TcpRelay implements AutoCloseable {
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicInteger connections = new AtomicInteger();
  private final ServerSocket server;
  private final int target;
  private volatile boolean refusing;
  private volatile boolean muted;

  public TcpRelay(int target) throws IOException {
    this.target = target;
    this.server = new ServerSocket();
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    executor.execute(this::accept);
  }

  public int port() {
    return server.getLocalPort();
  }

  public int connections() {
    return connections.get();
  }

  /** Sets whether new connections are closed immediately. */
  public void refuse(boolean isRefusing) {
    refusing = isRefusing;
  }

  /** Sets whether data is discarded while the connections stay open. */
  public void mute(boolean isMuted) {
    muted = isMuted;
  }

  public void closeConnections() {
    for (Socket socket : sockets) {
      quietlyClose(socket);
    }
    sockets.clear();
  }

  @Override
  public void close() throws IOException {
    server.close();
    closeConnections();
    executor.shutdownNow();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        connections.incrementAndGet();
        if (refusing) {
          quietlyClose(client);
          continue;
        }
        Socket upstream = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.add(client);
        sockets.add(upstream);
        executor.execute(() -> pump(client, upstream));
        executor.execute(() -> pump(upstream, client));
      } catch (IOException e) {
        // Either the server socket was closed, which ends the loop, or the target port refused
        // this connection, and the loop accepts the next one.
      }
    }
  }

  private void pump(Socket from, Socket to) {
    try (InputStream in = from.getInputStream()) {
      byte[] buffer = new byte[1 << 14];
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        if (!muted) {
          to.getOutputStream().write(buffer, 0, n);
        }
      }
    } catch (IOException e) {
      // The connection was closed.
    } finally {
      quietlyClose(to);
    }
  }

  private static void quietlyClose(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // A failure to close is harmless, because the socket is no longer used.
    }
  }
}
