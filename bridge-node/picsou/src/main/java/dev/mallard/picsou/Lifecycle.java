package dev.mallard.picsou;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Knows whether a replica is running, halted or closed. Thread-safe. */
final class Lifecycle {
  private final Supplier<Optional<Throwable>> streamFailure;
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private volatile boolean isClosed;

  /**
   * Starts in the running state.
   *
   * @param streamFailure returns why a stream has halted, if one has
   */
  Lifecycle(Supplier<Optional<Throwable>> streamFailure) {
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
    Optional<HaltedException> halt = halt();
    if (halt.isPresent()) {
      throw halt.get();
    }
  }

  /** Returns why the replica has halted, if it has. */
  Optional<HaltedException> halt() {
    return streamFailure
        .get()
        .map(cause -> new HaltedException(String.valueOf(cause.getMessage()), cause))
        .or(() ->
            Optional.ofNullable(failure.get())
                .map(cause -> new HaltedException("a delivery failed: " + cause, cause)));
  }
}
