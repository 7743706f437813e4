package dev.mallard.chain.etcd;

import dev.mallard.chain.http.internal.ClientLoop;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for results of gRPC calls on the {@link ClientLoop}, and explains their failures. */
final class GrpcResults {
  private GrpcResults() {}

  /**
   * Waits for a result from the loop, and converts a failure, timeout or interrupt to an {@code
   * IOException}.
   */
  static <T> T await(CompletableFuture<T> outcome, Duration timeout) throws IOException {
    try {
      return outcome.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw ClientLoop.interrupted();
    } catch (TimeoutException e) {
      throw noResponse("timeout", e);
    } catch (ExecutionException e) {
      throw toIoException(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  static IOException toIoException(Throwable failure) {
    Throwable rootCause = failure;
    while (rootCause.getCause() != null) {
      rootCause = rootCause.getCause();
    }
    return switch (failure) {
      case EtcdException refusal -> refusal;
      case ConnectException e when !e.toString().contains("timed out") ->
          new IOException("connection refused", e);
      default ->
          noResponse(
              Objects.requireNonNullElse(
                  rootCause.getMessage(), "the server closed the connection"),
              failure);
    };
  }

  private static IOException noResponse(String reason, Throwable cause) {
    return new IOException("no valid response from etcd's client port: " + reason, cause);
  }
}
