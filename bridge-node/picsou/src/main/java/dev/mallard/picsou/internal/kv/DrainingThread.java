package dev.mallard.picsou.internal.kv;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A thread that drains a queue. It sleeps while the queue is empty, takes queued work as one batch
 * under a lock, and processes the batch without the lock. Closing processes the remaining work
 * first.
 */
public final class DrainingThread<P> implements AutoCloseable {
  private final BooleanSupplier isEmpty;
  private final Supplier<P> take;
  private final Consumer<P> work;
  private final Thread thread;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private boolean closing;

  /**
   * Creates the thread without starting it.
   *
   * @param isEmpty tells whether the queue is empty; called under the lock
   * @param take removes the next batch; called under the lock, and only if the queue is not empty
   * @param work processes a batch; must not throw
   */
  public DrainingThread(String name, BooleanSupplier isEmpty, Supplier<P> take, Consumer<P> work) {
    this.isEmpty = isEmpty;
    this.take = take;
    this.work = work;
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  /** Starts the thread. May be called only once. */
  public void start() {
    thread.start();
  }

  /**
   * Runs {@code step} under the queue's lock and returns its result. Wakes the thread if there is
   * work, or if it must stop.
   */
  public <T> T withLock(Supplier<T> step) {
    lock.lock();
    try {
      T result = step.get();
      if (closing || !isEmpty.getAsBoolean()) {
        changed.signal();
      }
      return result;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns whether {@link #close} has been called, after which nothing may be queued. Call it only
   * inside {@link #withLock}.
   */
  public boolean isClosing() {
    return closing;
  }

  private void run() {
    try {
      while (awaitWork()) {
        work.accept(withLock(take));
      }
    } finally {
      ended.complete(null);
    }
  }

  /**
   * Waits until there is work. Returns false once {@link #close} has been called and the queue is
   * empty.
   */
  private boolean awaitWork() {
    lock.lock();
    try {
      while (isEmpty.getAsBoolean() && !closing) {
        changed.awaitUninterruptibly();
      }
      return !isEmpty.getAsBoolean();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits until the thread has processed the remaining work and stopped. An interrupt is preserved
   * but does not end the wait, because closing RocksDB while the thread uses it would crash the
   * process.
   */
  @Override
  public void close() {
    if (thread == Thread.currentThread()) {
      throw new IllegalStateException(thread.getName() + " cannot close its own store");
    }
    withLock(() -> closing = true);
    if (thread.isAlive()) {
      ended.join(); // Unlike Thread.join, CompletableFuture.join is not ended by an interrupt.
    }
  }
}
