package dev.mallard.node.reload;

import java.util.Optional;
import java.util.function.Function;

/**
 * Reaches the present object of a {@link Replaceable}, or a part of that object, such as a
 * connector's submitter. The object stays open during each call. Thread-safe.
 */
public interface View<P> {
  /** A call with a result. */
  @FunctionalInterface
  interface Call<P, R, E extends Exception> {
    R on(P present) throws E;
  }

  /** A call without a result. */
  @FunctionalInterface
  interface Action<P, E extends Exception> {
    void on(P present) throws E;
  }

  <R, E extends Exception> R get(Call<P, R, E> call) throws E;

  default <E extends Exception> void run(Action<P, E> action) throws E {
    var _ =
        this.<Boolean, E>get(present -> {
          action.on(present);
          return true;
        });
  }

  /**
   * Returns a view of a part of the object, or empty if the object lacks that part. The getter is
   * applied to the current object at once, and again after each replacement. If the current object
   * has the part, all its replacements must have it too.
   */
  <Q> Optional<View<Q>> optionalPart(Function<P, Optional<Q>> getter);

  default <Q> View<Q> part(Function<P, Q> getter) {
    return optionalPart(present -> Optional.of(getter.apply(present))).orElseThrow();
  }

  /**
   * Returns a view of the part that the getter supplies to succeed this one, such as a new
   * submitter after a stall. Once the whole object is replaced, that view uses the new object's own
   * part instead.
   */
  Optional<View<P>> successor(Function<P, Optional<P>> getter);
}
