package dev.mallard.testnet.sim.time;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking code in virtual time. Each fiber is a thread, but the {@link Timeline} resumes one
 * fiber at a time and waits until it sleeps or ends, so a run is deterministic. A fiber must not
 * wait for a lock that a sleeping fiber holds.
 */
public final class Fibers {

  private final Timeline time;
  private final Consumer<Throwable> onCrash;
  private final Set<Fiber> live = new LinkedHashSet<>();
  private volatile @Nullable Fiber running;
  private volatile Thread driver = Thread.currentThread();

  /** Thrown inside a fiber to unwind its stack after its simulated process has ended. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1L;

    Killed() {
      super("killed", null, false, false);
    }
  }

  private final class Fiber {
    final Thread thread;
    final BooleanSupplier isAlive;
    boolean isKilled;
    boolean isHanging;

    Fiber(Runnable body, BooleanSupplier isAlive) {
      this.isAlive = isAlive;
      this.thread = Thread.ofVirtual().unstarted(() -> run(body));
    }

    private void run(Runnable body) {
      try {
        awaitTurn();
        body.run();
      } catch (Killed ended) {
        isKilled = true;
      } catch (RuntimeException | Error bug) {
        onCrash.accept(bug);
      } finally {
        live.remove(this);
        yieldToDriver();
      }
    }

    void awaitTurn() {
      while (running != this) {
        LockSupport.park();
      }
      if (isKilled || !isAlive.getAsBoolean()) {
        throw new Killed();
      }
    }
  }

  /** Creates a scheduler that passes any exception that ends a fiber to {@code onCrash}. */
  public Fibers(Timeline time, Consumer<Throwable> onCrash) {
    this.time = time;
    this.onCrash = onCrash;
  }

  /**
   * Schedules a new fiber at the current virtual time. Once {@code isAlive} is false, the fiber is
   * killed when it next resumes.
   */
  public void start(Runnable body, BooleanSupplier isAlive) {
    var _ = startInterruptible(body, isAlive);
  }

  /**
   * Schedules a fiber as {@link #start} does, and returns the action that interrupts it. An
   * interrupt ends a suspended fiber at once, unless it is in {@link #hang}.
   */
  public Runnable startInterruptible(Runnable body, BooleanSupplier isAlive) {
    Fiber fiber = new Fiber(body, isAlive);
    live.add(fiber);
    fiber.thread.start();
    time.after(0, () -> resume(fiber));
    return () ->
        time.after(
            0,
            () -> {
              if (!fiber.isHanging) {
                fiber.isKilled = true;
                resume(fiber);
              }
            });
  }

  /** Suspends the calling fiber for {@code millis} of virtual time. */
  public void sleep(long millis) {
    Fiber fiber = Objects.requireNonNull(running, "only a fiber may sleep");
    time.after(millis, () -> resume(fiber));
    yieldToDriver();
    fiber.awaitTurn();
  }

  /** Suspends the calling fiber like {@link #sleep}, but ignores interrupts. */
  public void hang(long millis) {
    Fiber fiber = Objects.requireNonNull(running, "only a fiber may hang");
    fiber.isHanging = true;
    sleep(millis);
    fiber.isHanging = false;
  }

  /** Suspends the calling fiber until the future is complete. */
  public void await(CompletableFuture<?> done) {
    Fiber fiber = Objects.requireNonNull(running, "only a fiber may wait");
    var _ = done.thenRun(() -> time.after(0, () -> resume(fiber)));
    yieldToDriver();
    fiber.awaitTurn();
  }

  /** Ends all fibers; the timeline must not advance afterwards. */
  public void killAll() {
    for (Fiber fiber : List.copyOf(live)) {
      fiber.isKilled = true;
      resume(fiber);
    }
  }

  private void resume(Fiber fiber) {
    if (!live.contains(fiber)) {
      return; // An interrupt has ended its sleep.
    }
    driver = Thread.currentThread();
    running = fiber;
    LockSupport.unpark(fiber.thread);
    while (running != null) {
      LockSupport.park();
    }
  }

  private void yieldToDriver() {
    Thread waiting = driver;
    running = null;
    LockSupport.unpark(waiting);
  }
}
