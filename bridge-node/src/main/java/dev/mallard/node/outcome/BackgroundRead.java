package dev.mallard.node.outcome;

import dev.mallard.picsou.internal.limit.ReadLimit;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that clients' requests cause to be read from the chains, at a bounded rate ([G-4]).
 * Thread-safe.
 */
final class BackgroundRead<V> {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundRead.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** A read that does not fit into the executor's queue is started by a later request. */
  private static final int QUEUED_MAX = 256;

  private final ScheduledThreadPoolExecutor executor;
  private final Consumer<Boolean> onEnd;
  private volatile State<V> state = new State<>(Optional.empty(), false);
  private volatile long endedNanos = System.nanoTime() - Duration.ofDays(1).toNanos();
  private Future<?> newest = CompletableFuture.completedFuture(false);

  /**
   * The result so far.
   *
   * @param value the result of the last read that has succeeded
   * @param hasFailed whether the last read has failed
   */
  record State<V>(Optional<V> value, boolean hasFailed) {}

  /**
   * Creates the value without reading it.
   *
   * @param onEnd is told after each read whether the state has changed
   */
  BackgroundRead(ScheduledThreadPoolExecutor executor, Consumer<Boolean> onEnd) {
    this.executor = executor;
    this.onEnd = onEnd;
  }

  State<V> state() {
    return state;
  }

  boolean isOlderThan(Duration age) {
    return System.nanoTime() - endedNanos > age.toNanos();
  }

  /** Schedules a read unless one is outstanding, and returns the newest read. */
  synchronized Future<?> refresh(ReadLimit.Read<V> read) {
    if (newest.isDone() && executor.getQueue().size() < QUEUED_MAX) {
      long delay = endedNanos + PAUSE.toNanos() - System.nanoTime();
      newest = executor.schedule(() -> run(read), delay, TimeUnit.NANOSECONDS);
    }
    return newest;
  }

  private void run(ReadLimit.Read<V> read) {
    State<V> before = state;
    try {
      state = new State<>(Optional.of(read.run()), false);
    } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
      LOG.debug("could not check a message's outcome on the chains: {}", e.getMessage());
      state = new State<>(before.value(), true);
    }
    endedNanos = System.nanoTime();
    onEnd.accept(!state.equals(before));
  }
}
