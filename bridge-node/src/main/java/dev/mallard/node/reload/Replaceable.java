package dev.mallard.node.reload;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An object that can be replaced while other threads use it. They hold a view, which passes each
 * call to the present object. A replaced object is closed once its last call has ended.
 * Thread-safe.
 */
public final class Replaceable<T> {
  private final Consumer<T> closer;
  private volatile Generation<T> present;

  /**
   * An object with its reference count: the number of its calls in progress, plus one while it has
   * not been replaced.
   */
  private record Generation<T>(T object, AtomicInteger users) {}

  public Replaceable(T first, Consumer<T> closer) {
    this.closer = closer;
    this.present = new Generation<>(first, new AtomicInteger(1));
  }

  /** Returns the present object itself, which a replacement may close at any time. */
  public T present() {
    return present.object();
  }

  /** Returns a view of the object. */
  public View<T> view() {
    Generation<T> now = present;
    return new PartView<>(whole -> whole, now, now.object());
  }

  /** Passes all later calls to another object. */
  public synchronized void replace(T next) {
    Generation<T> before = present;
    present = new Generation<>(next, new AtomicInteger(1));
    release(before);
  }

  private Generation<T> acquire() {
    while (true) {
      Generation<T> now = present;
      if (now.users().getAndUpdate(users -> users == 0 ? 0 : users + 1) > 0) {
        return now;
      }
    }
  }

  private void release(Generation<T> generation) {
    if (generation.users().decrementAndGet() == 0) {
      closer.accept(generation.object());
    }
  }

  private final class PartView<P> implements View<P> {
    private final Function<T, P> part;
    private Generation<T> generation;
    private P target;

    PartView(Function<T, P> part, Generation<T> generation, P target) {
      this.part = part;
      this.generation = generation;
      this.target = target;
    }

    @Override
    public <R, E extends Exception> R get(Call<P, R, E> call) throws E {
      Generation<T> used = acquire();
      try {
        return call.on(targetIn(used));
      } finally {
        release(used);
      }
    }

    @Override
    public <Q> Optional<View<Q>> optionalPart(Function<P, Optional<Q>> getter) {
      return derive(getter, whole -> getter.apply(part.apply(whole)).orElseThrow());
    }

    @Override
    public Optional<View<P>> successor(Function<P, Optional<P>> getter) {
      return derive(getter, part);
    }

    private <Q> Optional<View<Q>> derive(Function<P, Optional<Q>> now, Function<T, Q> later) {
      Generation<T> used = acquire();
      try {
        return now.apply(targetIn(used)).map(first -> new PartView<>(later, used, first));
      } finally {
        release(used);
      }
    }

    @SuppressWarnings("ReferenceEquality") // Two generations may hold equal objects.
    private synchronized P targetIn(Generation<T> used) {
      if (generation != used) {
        P next = part.apply(used.object());
        if (used != present) {
          return next;
        }
        generation = used;
        target = next;
      }
      return target;
    }
  }
}
