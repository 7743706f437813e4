package dev.mallard.testnet.sim.world;

import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.testnet.sim.chain.VirtualChain;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A stream's event loop in virtual time. It runs one task at a time, immediately or after a
 * simulated delay, and ticks less often while idle, as a real node's loop does.
 */
public final class VirtualLoop implements StreamLoop {

  /**
   * The timing and queue capacity of a loop.
   *
   * @param offeredMax the maximum number of unfinished tasks that {@code offer} accepts
   * @param lagMillis supplies the delay before queued work starts
   */
  public record Pace(int tickMillis, int idleTickMillis, int offeredMax, LongSupplier lagMillis) {}

  private record Work(Runnable step, @Nullable Runnable done) {}

  private final Timeline time;
  private final Pace pace;
  private final Runnable onStep;
  private final Consumer<Throwable> onHalt;
  private final ArrayDeque<Work> queue = new ArrayDeque<>();
  private @Nullable Handler driven;
  private int offered;
  private boolean isRunning;
  private boolean isEnded;
  private boolean isDrainDue;
  private long lastTickAt;
  private long nextTickAt;
  private int latestTickId;

  /**
   * Creates a loop that calls {@code onStep} after every task or tick and {@code onHalt} when it
   * halts, so that checkers can observe both.
   */
  public VirtualLoop(Timeline time, Pace pace, Runnable onStep, Consumer<Throwable> onHalt) {
    this.time = time;
    this.pace = pace;
    this.onStep = onStep;
    this.onHalt = onHalt;
  }

  @Override
  public void start(Handler toDrive) {
    driven = toDrive;
    lastTickAt = time.now() - pace.tickMillis();
    nextTickAt = time.now();
    drain();
    scheduleTick(time.now());
  }

  @Override
  public long nowMillis() {
    return time.now();
  }

  @Override
  public long wallMillis() {
    return wallMillis(time);
  }

  /** Returns the simulated wall-clock time, which agrees with the chains' timestamps. */
  static long wallMillis(Timeline time) {
    return 1_000 * VirtualChain.EPOCH_SECONDS + time.now();
  }

  @Override
  public boolean offer(Runnable work, Runnable done) {
    if (isEnded || offered >= pace.offeredMax()) {
      return false;
    }
    offered++;
    queue.add(new Work(work, done));
    runSoon();
    return true;
  }

  @Override
  public void post(Runnable completion) {
    if (!isEnded) {
      queue.add(new Work(completion, null));
      runSoon();
    }
  }

  private void runSoon() {
    if (driven == null || isRunning || isDrainDue || queue.isEmpty()) {
      return;
    }
    long lag = pace.lagMillis().getAsLong();
    if (lag == 0) {
      drain();
    } else {
      isDrainDue = true;
      time.after(
          lag,
          () -> {
            isDrainDue = false;
            drain();
          });
    }
  }

  private void drain() {
    while (!queue.isEmpty() && !isEnded) {
      Work work = queue.remove();
      step(work.step());
      if (work.done() != null) {
        offered--;
        work.done().run();
      }
    }
    tickSoonerIfBusy();
  }

  private void step(Runnable step) {
    isRunning = true;
    try {
      step.run();
      onStep.run();
    } catch (Violation violation) {
      throw violation;
    } catch (RuntimeException | Error bug) {
      halt(bug);
    } finally {
      isRunning = false;
    }
  }

  private void tick() {
    lastTickAt = time.now();
    if (driven != null) {
      Handler target = driven;
      step(() -> target.onTick(time.now()));
      drain();
      scheduleTick(time.now() + (driven.isIdle() ? pace.idleTickMillis() : pace.tickMillis()));
    }
  }

  /**
   * Moves the next tick earlier if it was scheduled at the longer idle interval and the loop's
   * handler is no longer idle.
   */
  private void tickSoonerIfBusy() {
    long due = Math.max(time.now(), lastTickAt + pace.tickMillis());
    if (driven != null && due < nextTickAt && !driven.isIdle()) {
      scheduleTick(due);
    }
  }

  private void scheduleTick(long at) {
    int tickId = ++latestTickId;
    nextTickAt = at;
    time.after(
        at - time.now(),
        () -> {
          if (tickId == latestTickId && !isEnded) {
            tick();
          }
        });
  }

  @Override
  public void halt(Throwable cause) {
    if (!isEnded) {
      isEnded = true;
      onHalt.accept(cause);
      if (driven != null) {
        driven.onHalt(cause);
      }
    }
  }

  @Override
  public int waiting() {
    return queue.size();
  }

  @Override
  public void close() {
    isEnded = true;
    queue.clear();
  }
}
