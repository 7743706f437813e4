package dev.mallard.testnet.bench;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Where replicas are: each has an address, and event loops whose sockets are there. */
interface Hosts extends AutoCloseable {
  /** The address of a replica; they are numbered through both clusters. */
  String address(int number);

  /** The event loops of a replica. */
  Vertx vertx(int number);

  /** Does something on the host of a replica, so that sockets that it opens are there. */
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

  /** What may open sockets. */
  interface Work {
    /** Does it. */
    void run() throws IOException;
  }

  @Override
  void close();
}
