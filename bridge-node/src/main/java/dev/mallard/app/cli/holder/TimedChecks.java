package dev.mallard.app.cli.holder;

import dev.mallard.bridge.family.chain.ChainNames;
import dev.mallard.chain.Printable;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Runs checks of streams concurrently, under one timeout that starts at construction. */
final class TimedChecks {
  private final Duration timeout;
  private final long deadline;
  private final Consumer<String> onUnchecked;

  /** A started check. */
  record Running<T>(StreamId stream, String subject, FutureTask<Optional<T>> task) {}

  /** The consumer receives an explanation for each check that fails or times out. */
  TimedChecks(Duration timeout, Consumer<String> onUnchecked) {
    this.timeout = timeout;
    this.deadline = System.nanoTime() + timeout.toNanos();
    this.onUnchecked = onUnchecked;
  }

  /** Starts a check that looks for {@code subject}, such as "overdue messages". */
  <T> Running<T> start(StreamId stream, String subject, Callable<Optional<T>> check) {
    FutureTask<Optional<T>> task = new FutureTask<>(ChainNames.inherit(check));
    Thread.startVirtualThread(task);
    return new Running<>(stream, subject, task);
  }

  /** Returns what a check has found, and nothing if it fails or times out. */
  <T> Optional<T> await(Running<T> check) throws InterruptedIOException {
    try {
      return check.task().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException slow) {
      report(check, "the RPCs took over " + timeout.toSeconds() + " s");
    } catch (ExecutionException failed) {
      Throwable cause = failed.getCause();
      String reason = String.valueOf(cause instanceof IOException ? cause.getMessage() : cause);
      report(check, Printable.of(reason));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      check.task().cancel(true);
    }
    return Optional.empty();
  }

  private void report(Running<?> check, String reason) {
    onUnchecked.accept(
        "stream " + check.stream() + " was not checked for " + check.subject() + ": " + reason);
  }
}
