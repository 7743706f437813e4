package dev.mallard.watcher;

import dev.mallard.chain.Printable;
import dev.mallard.operations.family.model.IoFunction;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a task for each of several endpoints, and keeps each one's last result. An endpoint has
 * at most one task running, so a slow endpoint neither delays the others nor builds up a queue.
 * Used by one thread.
 */
final class Poller<E, T> {
  private static final Logger LOG = LoggerFactory.getLogger(Poller.class);

  /**
   * How long {@link #await} waits, which is enough for a healthy endpoint. A later poll gets the
   * result of a slower endpoint.
   */
  private static final Duration WAIT = Duration.ofSeconds(1);

  static final int ERROR_CHARS_MAX = 500;

  private final WatchContext context;
  private final Duration timeout;
  private final List<Slot> slots;
  private final List<CompletableFuture<?>> justStarted = new ArrayList<>();

  /**
   * The result of one endpoint's task, which began at {@code started}: its value, or else its
   * error.
   */
  record Result<E, T>(E endpoint, Instant started, Optional<T> value, String error) {}

  /**
   * Creates a poller that drops an endpoint's result once its next task has run for {@code
   * timeout}.
   */
  Poller(WatchContext context, List<E> endpoints, Duration timeout) {
    this.context = context;
    this.timeout = timeout;
    this.slots = endpoints.stream().map(Slot::new).toList();
  }

  /** Starts the task for each idle endpoint whose last one began at least {@code interval} ago. */
  void start(Duration interval, IoFunction<E, T> task) {
    justStarted.clear();
    for (Slot slot : slots) {
      if (slot.start(interval, task)) {
        justStarted.add(slot.running);
      }
    }
  }

  /** Starts the task for the endpoint with this index, and returns false if that is busy. */
  boolean startOne(int index, IoFunction<E, T> task) {
    return slots.get(index).start(Duration.ZERO, task);
  }

  /** Returns whether no task is running. */
  boolean isIdle() {
    return slots.stream().allMatch(slot -> slot.running.isDone());
  }

  /**
   * Returns whether no further result is worth waiting for: every endpoint has either timed out, or
   * has its index in {@code endpoints} and has finished its task.
   */
  boolean isSettled(Set<Integer> endpoints) {
    return IntStream.range(0, slots.size())
        .allMatch(i ->
            slots.get(i).hasTimedOut() || (endpoints.contains(i) && slots.get(i).running.isDone()));
  }

  /** Waits briefly for the tasks that each poller's last {@link #start} has begun. */
  static void await(List<? extends Poller<?, ?>> pollers) {
    List<CompletableFuture<?>> tasks = new ArrayList<>();
    for (Poller<?, ?> poller : pollers) {
      tasks.addAll(poller.justStarted);
    }
    CompletableFuture.allOf(tasks.toArray(CompletableFuture<?>[]::new))
        .orTimeout(WAIT.toMillis(), TimeUnit.MILLISECONDS)
        .handle((_, _) -> true)
        .join();
  }

  /** Returns the results. An endpoint has none until its first task has ended or timed out. */
  List<Result<E, T>> results() {
    return slots.stream().flatMap(slot -> slot.result().stream()).toList();
  }

  List<T> values() {
    return results().stream().flatMap(result -> result.value().stream()).toList();
  }

  /** Returns the first endpoint's error, if any has failed. */
  Optional<String> error() {
    return results().stream()
        .filter(result -> result.value().isEmpty())
        .map(Result::error)
        .findFirst();
  }

  private final class Slot {
    private final E endpoint;
    private CompletableFuture<?> running = CompletableFuture.completedFuture(true);
    private Instant started = Instant.EPOCH;
    private volatile Optional<Result<E, T>> last = Optional.empty();

    Slot(E endpoint) {
      this.endpoint = endpoint;
    }

    boolean start(Duration interval, IoFunction<E, T> task) {
      Instant now = context.now();
      // The absolute value keeps a clock that was set back from stopping the polls.
      if (!running.isDone() || Duration.between(started, now).abs().compareTo(interval) < 0) {
        return false;
      }
      running.join(); // An Error in the last task ends the watcher.
      started = now;
      running =
          CompletableFuture.runAsync(
              () -> last = Optional.of(attempt(task, now)), context.workers());
      return true;
    }

    private Result<E, T> attempt(IoFunction<E, T> task, Instant now) {
      try {
        return new Result<>(endpoint, now, Optional.of(task.apply(endpoint)), "");
      } catch (IOException | RuntimeException failure) {
        // Decoders report a malformed response with unchecked exceptions.
        LOG.debug("A task of the watcher failed", failure);
        String error = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return new Result<>(endpoint, now, Optional.empty(), Printable.cut(error, ERROR_CHARS_MAX));
      }
    }

    boolean hasTimedOut() {
      return !running.isDone()
          && Duration.between(started, context.now()).abs().compareTo(timeout) >= 0;
    }

    Optional<Result<E, T>> result() {
      return hasTimedOut()
          ? Optional.of(
              new Result<>(endpoint, started, Optional.empty(), "no response since " + started))
          : last;
    }
  }
}
