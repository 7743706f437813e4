package dev.mallard.store.kv;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A thread that works off a queue: it sleeps while nothing waits, takes what waits as one piece,
 * and works on it without the lock. Closing works off the rest.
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
   * @param isEmpty whether nothing waits; called under the lock
   * @param take removes the next piece of work; called under the lock, if something waits
   * @param work must not throw
   */
  public DrainingThread(String name, BooleanSupplier isEmpty, Supplier<P> take, Consumer<P> work) {
    this.isEmpty = isEmpty;
    this.take = take;
    this.work = work;
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  /** Once. */
  public void start() {
    thread.start();
  }

  /**
   * Does something to the queue under its lock, and wakes the thread if it has work or must end.
   */
  public <T> T locked(Supplier<T> step) {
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

  /** Whether nothing more may be queued; ask under the lock. */
  public boolean isClosing() {
    return closing;
  }

  private void run() {
    try {
      while (awaitWork()) {
        work.accept(locked(take));
      }
    } finally {
      ended.complete(null);
    }
  }

  /** False once it closes and nothing is left. */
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
   * Works off what waits, then ends the thread. An interrupt is kept for later: closing RocksDB
   * under a running thread would crash the process.
   */
  @Override
  public void close() {
    if (thread == Thread.currentThread()) {
      throw new IllegalStateException(thread.getName() + " cannot close its own store");
    }
    locked(() -> closing = true);
    if (thread.isAlive()) {
      ended.join(); // cannot be interrupted
    }
  }
}
