package dev.mallard.testnet.bench.network;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The network hosts on which replicas run. Each has an address, and event loops that open their
 * sockets on it.
 */
public interface Hosts extends AutoCloseable {
  /** Returns a host's IP address. Hosts are numbered consecutively across both clusters. */
  String address(int number);

  /** Returns a host's event loops. */
  Vertx vertx(int number);

  /** Runs a task on a host, so that the sockets it opens belong to that host. */
  void run(int number, Work work) throws IOException;

  /** Waits for work on the event loops; {@code failure} begins the error message. */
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
