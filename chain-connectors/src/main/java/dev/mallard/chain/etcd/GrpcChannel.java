package dev.mallard.chain.etcd;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.internal.ClientLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A gRPC channel to one etcd member. It connects on demand, and reconnects after a failure. A
 * member without a Raft leader rejects calls immediately, and cancels its watches. Calls block.
 * Thread-safe.
 */
final class GrpcChannel implements AutoCloseable {
  private static final Duration CONNECT_LOCK_TIMEOUT = Duration.ofSeconds(8);
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  private final URI member;
  private final String origin;
  private final EtcdAccess access;
  private final EtcdLogin login;
  private final boolean isSecure;
  private final ReentrantLock connectLock = new ReentrantLock();
  private final AtomicLong connectionsMade = new AtomicLong();

  /**
   * The connections, oldest first. Only the last accepts new calls; the others close when their
   * calls finish.
   */
  private final List<GrpcConnection> connections = new CopyOnWriteArrayList<>();

  GrpcChannel(URI member, EtcdAccess access) throws IOException {
    this.member = member;
    this.origin = HttpEndpoint.name(member.resolve("/"));
    this.access = access;
    this.login = new EtcdLogin(access);
    this.isSecure = "https".equals(member.getScheme());
    if (isSecure) {
      access.tls(); // This call fails early if the TLS files are unusable.
    }
  }

  /** Returns the member's URL without credentials. */
  String name() {
    return origin;
  }

  long connectionsMade() {
    return connectionsMade.get();
  }

  /** Calls a unary method and returns its response. If etcd rejects the token, logs in again. */
  byte[] call(String method, byte[] request, Duration timeout) throws IOException {
    for (int attempt = 1; ; attempt++) {
      GrpcConnection connection = acquireConnection();
      String token = tokenFor(connection);
      try {
        return connection.call(method, request, token, timeout);
      } catch (EtcdException refusal) {
        if (!login.discardAfter(token, refusal) || attempt > 1) {
          throw refusal;
        }
      }
    }
  }

  /**
   * Calls a method that streams its responses.
   *
   * @param timeout the maximum wait for the response stream to begin
   */
  GrpcStream stream(String method, byte[] request, Duration timeout) throws IOException {
    GrpcConnection connection = acquireConnection();
    return connection.stream(method, request, tokenFor(connection), timeout);
  }

  private String tokenFor(GrpcConnection connection) throws IOException {
    try {
      return login.token(connection);
    } catch (IOException | RuntimeException e) {
      connection.release();
      throw e;
    }
  }

  private GrpcConnection acquireConnection() throws IOException {
    try {
      if (!connectLock.tryLock(CONNECT_LOCK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw GrpcResults.toIoException(new IOException("timeout"));
      }
    } catch (InterruptedException e) {
      throw ClientLoop.interrupted();
    }
    try {
      if (connections.isEmpty() || !connections.getLast().tryAcquire()) {
        connections.removeIf(GrpcConnection::isClosed);
        connect();
      }
      return connections.getLast();
    } finally {
      connectLock.unlock();
    }
  }

  /** Connects to the first reachable address of the host, in the order of the system's resolver. */
  private void connect() throws IOException {
    int port = member.getPort() >= 0 ? member.getPort() : isSecure ? HTTPS_PORT : HTTP_PORT;
    Optional<EtcdAccess.Tls> tls = isSecure ? Optional.of(access.tls()) : Optional.empty();
    IOException failure = new IOException("its host name does not resolve");
    for (InetAddress address : addresses()) {
      try {
        connections.add(
            GrpcConnection.open(member.getHost(), new InetSocketAddress(address, port), tls));
        connectionsMade.incrementAndGet();
        return;
      } catch (IOException e) {
        failure = e;
        if (Thread.currentThread().isInterrupted()) {
          break;
        }
      }
    }
    throw failure;
  }

  private List<InetAddress> addresses() {
    try {
      return member.getHost() == null
          ? List.of()
          : List.of(InetAddress.getAllByName(member.getHost()));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /** Closes all connections, which ends their calls. */
  @Override
  public void close() {
    connections.forEach(GrpcConnection::close);
  }
}
