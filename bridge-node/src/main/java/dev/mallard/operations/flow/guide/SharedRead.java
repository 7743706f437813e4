package dev.mallard.operations.flow.guide;

import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.picsou.internal.limit.ReadLimit;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A slow read of the chains whose result serves all requests for a while, so that its cost does not
 * grow with their number ([G-4]). At most one read runs at a time. Thread-safe.
 */
public final class SharedRead<T> {
  private final ReadLimit.Read<T> read;
  private final Duration ttl;
  private final Duration fallbackTtl;
  private final LongSupplier nanoClock;
  private volatile @Nullable Result<T> completed;
  private volatile long endedNanos;
  private @Nullable Run<T> newest;
  private volatile @Nullable Outage outage;

  /** When the first and the last of the consecutive failed reads ended. */
  private record Outage(long firstNanos, long lastNanos) {}

  private record Result<T>(T value, long atNanos) {}

  /** One read in the background. */
  public record Run<T>(FutureTask<T> task, long startedNanos) {}

  /**
   * Creates the read without starting it.
   *
   * @param ttl how long a result, or a failure, serves further requests
   * @param fallbackTtl how long a result stands in for later reads that fail or are slow
   */
  public SharedRead(
      ReadLimit.Read<T> read, Duration ttl, Duration fallbackTtl, LongSupplier nanoClock) {
    this.read = read;
    this.ttl = ttl;
    this.fallbackTtl = fallbackTtl;
    this.nanoClock = nanoClock;
  }

  /** Starts a read, unless one is running or has just ended. */
  public Run<T> start() {
    return start(ttl);
  }

  /** Starts a read, unless one is running or has ended within {@code pause}. */
  public synchronized Run<T> start(Duration pause) {
    long now = nanoClock.getAsLong();
    if (newest == null || (newest.task().isDone() && now - endedNanos >= pause.toNanos())) {
      newest = new Run<>(new FutureTask<>(ChainNames.inherit(this::run)), now);
      Thread.startVirtualThread(newest.task());
    }
    return newest;
  }

  private T run() throws IOException {
    try {
      T value = read.run();
      completed = new Result<>(value, nanoClock.getAsLong());
      outage = null;
      return value;
    } catch (IOException | RuntimeException failure) {
      long now = nanoClock.getAsLong();
      Outage earlier = outage;
      outage = new Outage(earlier == null ? now : earlier.firstNanos(), now);
      throw failure;
    } finally {
      endedNanos = nanoClock.getAsLong();
    }
  }

  /**
   * Returns a read's result, or a recent one if it has failed or is slow. A slow read goes on.
   *
   * @param wait counts from the read's start
   * @throws IOException if there is no recent result either
   */
  public T await(Run<T> run, Duration wait) throws IOException {
    IOException failure;
    try {
      long left = run.startedNanos() + wait.toNanos() - nanoClock.getAsLong();
      return run.task().get(left, TimeUnit.NANOSECONDS);
    } catch (TimeoutException | CancellationException slow) {
      failure = new IOException("the RPCs took over " + wait.toSeconds() + " s", slow);
    } catch (ExecutionException failed) {
      Throwable cause = failed.getCause();
      failure =
          new IOException(
              cause instanceof IOException ? cause.getMessage() : String.valueOf(cause), cause);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    Optional<T> earlier = recent();
    if (earlier.isEmpty()) {
      throw failure;
    }
    return earlier.get();
  }

  /**
   * Returns the result of the last successful read, unless it is older than {@code fallbackTtl}.
   */
  public Optional<T> recent() {
    return Optional.ofNullable(completed)
        .filter(last -> nanoClock.getAsLong() - last.atNanos() < fallbackTtl.toNanos())
        .map(Result::value);
  }

  /** Returns whether all reads have failed for {@code time}. */
  public boolean hasFailedFor(Duration time) {
    Outage seen = outage;
    return seen != null && seen.lastNanos() - seen.firstNanos() >= time.toNanos();
  }

  /** Interrupts a running read. */
  public synchronized void cancel() {
    if (newest != null) {
      newest.task().cancel(true);
    }
  }
}
