package dev.mallard.picsou.internal.host;

import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stream's event loop on a dedicated thread. It ticks rarely while idle, so that a quiet node
 * uses little CPU.
 */
public final class ThreadLoop implements StreamLoop {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadLoop.class);
  private static final long NANOS_PER_MILLI = 1_000_000L;

  /**
   * The queue's capacity. It is far above the number of tasks that the protocol's flow control
   * allows in flight, so reaching it indicates a bug.
   */
  static final int QUEUE_MAX = 1 << 17;

  private final String name;
  private final LoopLimits limits;
  private final LinkedBlockingQueue<Work> queue = new LinkedBlockingQueue<>(QUEUE_MAX);
  private final AtomicInteger offered = new AtomicInteger();
  private final AtomicReference<@Nullable Throwable> haltCause = new AtomicReference<>();
  private final Thread thread;
  private volatile boolean closed;
  private @Nullable Handler loopHandler;

  /**
   * A task for the loop.
   *
   * @param done runs even if the step fails or is discarded, because a peer's connection waits for
   *     it
   */
  private record Work(Runnable step, Runnable done) {}

  /** Creates a loop without starting its thread. */
  public ThreadLoop(String name, LoopLimits limits) {
    this.name = name;
    this.limits = limits;
    this.thread = new Thread(this::run, name);
  }

  @Override
  public void start(Handler newHandler) {
    loopHandler = newHandler;
    thread.start();
  }

  @Override
  public long nowMillis() {
    return System.nanoTime() / NANOS_PER_MILLI;
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public boolean offer(Runnable work, Runnable done) {
    if (isEnded()) {
      return false;
    }
    if (offered.incrementAndGet() > limits.offeredMax()) {
      offered.decrementAndGet();
      return false;
    }
    Runnable onDone =
        () -> {
          offered.decrementAndGet();
          done.run();
        };
    if (!queue.offer(new Work(work, onDone))) {
      offered.decrementAndGet();
      return false;
    }
    drainIfEnded();
    return true;
  }

  @Override
  public void post(Runnable completion) {
    if (isEnded()) {
      return;
    }
    if (!queue.offer(new Work(completion, ThreadLoop::noOp))) {
      halt(new IllegalStateException("more than " + QUEUE_MAX + " completions are queued"));
    }
    drainIfEnded();
  }

  @Override
  public int waiting() {
    return queue.size();
  }

  private void run() {
    Handler activeHandler = Objects.requireNonNull(loopHandler);
    try {
      // The first task may restore the stream's stored state, so it runs before the first tick.
      @Nullable Work first = queue.poll();
      if (first != null) {
        run(first);
      }
      long lastTick = isEnded() ? nowMillis() : tick(activeHandler);
      while (!isEnded()) {
        long wait = lastTick + tickMillis(activeHandler) - nowMillis();
        @Nullable Work work = wait > 0 ? queue.poll(wait, TimeUnit.MILLISECONDS) : queue.poll();
        if (work != null && !isEnded()) {
          run(work);
        } else if (work != null) {
          work.done().run();
        }
        if (nowMillis() - lastTick >= tickMillis(activeHandler) && !isEnded()) {
          lastTick = tick(activeHandler);
        }
      }
    } catch (InterruptedException e) {
      closed = true;
    } catch (RuntimeException | Error e) {
      halt(e);
    }
    drainIfEnded();
    notifyHalt(activeHandler);
  }

  private long tick(Handler activeHandler) {
    long now = nowMillis();
    activeHandler.onTick(now);
    return now;
  }

  private int tickMillis(Handler activeHandler) {
    return activeHandler.isIdle() ? limits.idleTickMillis() : limits.tickMillis();
  }

  private static void noOp() {}

  private static void run(Work work) {
    try {
      work.step().run();
    } finally {
      work.done().run();
    }
  }

  /** {@inheritDoc} The handler's {@code onHalt} is then called on the loop's thread. */
  @Override
  public void halt(Throwable cause) {
    if (!closed && haltCause.compareAndSet(null, cause)) {
      if (cause instanceof StoreException) {
        LOG.error(
            "stream loop {} halted, because its store failed: {}", name, cause.getMessage(), cause);
      } else {
        LOG.error(
            "stream loop {} halted; the node continues without it. Please report this bug with the"
                + " log",
            name,
            cause);
      }
      drainIfEnded();
      boolean isWoken = queue.offer(new Work(ThreadLoop::noOp, ThreadLoop::noOp));
      LOG.debug("stream loop {} ends, woken {}", name, isWoken);
    }
  }

  private void notifyHalt(Handler activeHandler) {
    @Nullable Throwable cause = haltCause.get();
    if (cause != null) {
      activeHandler.onHalt(cause);
    }
  }

  boolean isHalted() {
    return haltCause.get() != null;
  }

  private boolean isEnded() {
    return closed || isHalted();
  }

  /**
   * Discards the queued tasks if the loop has ended, and runs their {@code done} callbacks so that
   * no connection keeps waiting.
   */
  private void drainIfEnded() {
    if (!isEnded()) {
      return;
    }
    for (Work work = queue.poll(); work != null; work = queue.poll()) {
      work.done().run();
    }
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    try {
      thread.join(TimeUnit.SECONDS.toMillis(5));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    drainIfEnded();
  }
}
