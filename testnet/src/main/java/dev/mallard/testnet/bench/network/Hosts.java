package dev.mallard.testnet.bench.network;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The network hosts on which replicas run. Each host has an IP address, and Vert.x event loops
 * whose sockets belong to that host.
 */
public interface Hosts extends AutoCloseable {
  /** Returns a host's IP address. Hosts are numbered consecutively across both clusters. */
  String address(int number);

  /** Returns a host's event loops. */
  Vertx vertx(int number);

  /** Runs a task on a host, so that the sockets it opens belong to that host. */
  void run(int number, Work work) throws IOException;

  /**
   * Waits up to {@code seconds} for asynchronous work to complete. If it fails or times out, throws
   * an {@code IOException} whose message starts with {@code failure}.
   */
  static void await(CompletionStage<?> work, int seconds, String failure) throws IOException {
    try {
      work.toCompletableFuture().get(seconds, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(failure + ": " + e.getMessage(), e);
    }
  }

  /** A task that may open sockets. */
  interface Work {
    void run() throws IOException;
  }

  @Override
  void close();
}
