package dev.mallard.picsou;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Knows whether a replica is running, halted or closed. Thread-safe. */
final class Lifecycle {
  private final Supplier<String> streamFailure;
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private volatile boolean isClosed;

  /**
   * Starts in the running state.
   *
   * @param streamFailure returns why a stream has halted, or an empty string
   */
  Lifecycle(Supplier<String> streamFailure) {
    this.streamFailure = streamFailure;
  }

  void onFailure(Throwable cause) {
    failure.compareAndSet(null, cause);
  }

  void onClosed() {
    isClosed = true;
  }

  boolean isClosed() {
    return isClosed;
  }

  void requireRunning() {
    if (isClosed) {
      throw new IllegalStateException("the replica is closed");
    }
    String stream = streamFailure.get();
    if (!stream.isEmpty()) {
      throw new HaltedException(stream, null);
    }
    Throwable cause = failure.get();
    if (cause != null) {
      throw new HaltedException("a delivery failed: " + cause, cause);
    }
  }
}
