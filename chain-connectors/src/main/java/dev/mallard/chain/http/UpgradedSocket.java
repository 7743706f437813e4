package dev.mallard.chain.http;

import dev.mallard.chain.http.NoResponseException.Reason;
import dev.mallard.chain.http.internal.ClientLoop;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A connection that has switched protocols, with blocking reads and writes for one thread. It reads
 * from the network only on demand, so a fast server cannot fill the memory.
 */
final class UpgradedSocket implements AutoCloseable {
  private final NetSocket socket;
  private final Connection connection;

  /** At most the one chunk that was demanded, and an empty value for the end of the stream. */
  private final BlockingQueue<Optional<Buffer>> received = new ArrayBlockingQueue<>(2);

  private boolean isDemanded;

  /** Takes over a socket. This must run on the event loop. */
  UpgradedSocket(NetSocket socket, Connection connection) {
    this.connection = connection;
    this.socket = socket;
    socket.pause();
    socket.handler(chunk -> received.offer(Optional.of(chunk)));
    socket.endHandler(_ -> received.offer(Optional.empty()));
    socket.exceptionHandler(_ -> received.offer(Optional.empty()));
  }

  /** Returns the next bytes, or empty if none arrive before the deadline. */
  Optional<byte[]> read(Deadline deadline) throws IOException {
    if (deadline.remainingNanos() <= 0) {
      return Optional.empty();
    }
    if (!isDemanded) {
      isDemanded = true;
      ClientLoop.run(() -> socket.fetch(1));
    }
    try {
      Optional<Optional<Buffer>> next =
          Optional.ofNullable(received.poll(deadline.remainingNanos(), TimeUnit.NANOSECONDS));
      if (next.isEmpty()) {
        return Optional.empty();
      }
      isDemanded = false;
      return Optional.of(next.get().orElseThrow(UpgradedSocket::closed).getBytes());
    } catch (InterruptedException e) {
      throw ClientLoop.interrupted();
    }
  }

  /** Blocks until the bytes are written to the network. */
  void write(byte[] bytes, Deadline deadline) throws IOException {
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    ClientLoop.run(() ->
        socket
            .write(Buffer.buffer(bytes))
            .onComplete(_ -> written.complete(true), written::completeExceptionally));
    var _ = deadline.await(written, _ -> closed());
  }

  static NoResponseException closed() {
    return new NoResponseException(Reason.DROPPED, "the connection was closed");
  }

  @Override
  public void close() {
    ClientLoop.run(connection::close);
  }
}
