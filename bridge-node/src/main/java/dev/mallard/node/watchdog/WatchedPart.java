package dev.mallard.node.watchdog;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Fence;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.status.NodeStatus.Health;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower, submitter or signer under watch. Each of its blocking calls runs on another thread,
 * behind a {@link Fence}. A rebuild abandons the calls in progress: their callers get an exception,
 * as after a timeout, and whatever the calls return later is discarded. Thread-safe.
 */
final class WatchedPart {
  /**
   * With this many abandoned calls that ignore their interrupt, the part is no longer rebuilt,
   * because each holds a thread.
   */
  static final int ABANDONED_MAX = 8;

  private static final Logger LOG = LoggerFactory.getLogger(WatchedPart.class);

  private final HealthId check;
  private final String name;
  private final CallThreads threads;
  private final StallTimer timer;
  private final Set<Call<?>> running = new LinkedHashSet<>();
  private final Set<Call<?>> abandoned = new HashSet<>();
  private @Nullable Subject subject;
  private long calls;
  private long returns;
  private long rebuilds;

  /** The work and state of a part. No method may block. */
  interface Subject {
    /** Returns the work that is due and not done, each with a number that changes with progress. */
    Map<String, Long> waits();

    /** Returns how often the part has finished trying to do its work. */
    long attempts();

    /**
     * Resets the part, so that its later calls begin with fresh state, as after the node's start.
     */
    void rebuild();
  }

  /**
   * A blocking call. The same type holds a finished call's outcome, and then returns its result or
   * throws its exception.
   */
  interface Work<T> extends Fence.Request<T, ChainUnavailableException> {}

  private static final class Call<T> {
    final String what;
    final long number;
    final Fence fence = new Fence();
    final CompletableFuture<Work<T>> outcome = new CompletableFuture<>();
    volatile Runnable interrupt = () -> {};

    Call(String what, long number) {
      this.what = what;
      this.number = number;
    }

    StallTimer.Wait asWait() {
      return new StallTimer.Wait(what, number, fence.requests(), fence.allowance().toMillis());
    }

    void fail(String reason) {
      outcome.complete(() -> {
        throw new ChainUnavailableException(reason);
      });
    }
  }

  WatchedPart(HealthId check, long limitMillis, CallThreads threads) {
    this.check = check;
    this.name = check.component();
    this.threads = threads;
    this.timer = new StallTimer(limitMillis);
  }

  synchronized void watch(Subject next) {
    subject = next;
  }

  /**
   * Runs a blocking call on another thread, and waits until it ends or is abandoned. An interrupt
   * of the caller is passed on to that thread.
   *
   * @param what the awaited thing, such as "a signature", for logs and health checks
   */
  <T> T call(String what, Work<T> work) throws ChainUnavailableException {
    Call<T> call = start(what, work);
    try {
      threads.await(call.outcome);
    } catch (InterruptedException e) {
      call.interrupt.run();
      Thread.currentThread().interrupt();
    }
    return call.outcome.join().run();
  }

  private synchronized <T> Call<T> start(String what, Work<T> work) {
    Call<T> call = new Call<>(what, ++calls);
    call.interrupt = threads.start(() -> onEnded(call, outcome(call.fence, work)));
    running.add(call);
    return call;
  }

  private static <T> Work<T> outcome(Fence fence, Work<T> work) {
    try {
      T result = fence.run(work);
      return () -> result;
    } catch (ChainUnavailableException | RuntimeException | Error e) {
      return () -> {
        throw e;
      };
    }
  }

  private synchronized <T> void onEnded(Call<T> call, Work<T> outcome) {
    if (running.remove(call)) {
      returns++;
      call.outcome.complete(outcome);
    }
    abandoned.remove(call);
  }

  /** Observes the part, and rebuilds it if that is due. Only one thread may call this. */
  void onTick(long nowMillis) {
    Subject current;
    synchronized (this) {
      current = subject;
    }
    if (current != null) {
      // The subject's methods may take its connector's locks, so call them without holding this
      // object's lock.
      long attempts = current.attempts();
      onObserved(current, current.waits(), attempts, nowMillis);
    }
  }

  private synchronized void onObserved(
      Subject current, Map<String, Long> work, long attempts, long nowMillis) {
    List<StallTimer.Wait> waits = new ArrayList<>();
    running.forEach(call -> waits.add(call.asWait()));
    work.forEach((what, position) -> waits.add(new StallTimer.Wait(what, 0, position)));
    timer.observe(new StallTimer.Observation(waits, attempts, returns), nowMillis);
    if (timer.isRebuildDue(nowMillis) && abandoned.size() < ABANDONED_MAX) {
      timer.onRebuilt(nowMillis);
      rebuilds++;
      LOG.warn(
          "{}: {}; rebuilding it as at a start; count={}. If no other health check names a cause,"
              + " please report this bug with the log",
          name,
          describe(timer.stall().orElseThrow(), nowMillis),
          rebuilds);
      rebuild(current);
    }
  }

  /**
   * Abandons the calls in progress and resets the part. It first closes the calls' {@link Fence}s,
   * so that they send no further request. It wakes their callers last, so that the callers find the
   * reset state.
   */
  private void rebuild(Subject current) {
    List<Call<?>> stuck = List.copyOf(running);
    running.clear();
    abandoned.addAll(stuck);
    stuck.forEach(call -> call.fence.close());
    stuck.forEach(call -> call.interrupt.run());
    try {
      current.rebuild();
    } finally {
      stuck.forEach(call -> call.fail("the stalled " + name + " stopped waiting for " + call.what));
    }
  }

  private static String describe(StallTimer.Stall stall, long nowMillis) {
    return "no progress for "
        + (nowMillis - stall.sinceMillis()) / 1000
        + " s, waiting for "
        + stall.what();
  }

  /** Returns a failing check while the part is stalled. */
  synchronized Optional<Health> health(long nowMillis) {
    String remedy =
        abandoned.size() < ABANDONED_MAX
            ? "fix any other failing check; the node rebuilds this part automatically. If that does"
                + " not help, restart the node"
            : "restart the node: " + abandoned.size() + " abandoned calls have not returned";
    return timer.stall().map(stall -> check.failing(describe(stall, nowMillis), remedy));
  }

  synchronized long rebuilds() {
    return rebuilds;
  }
}
