package dev.mallard.operations.family.model.message;

import java.util.Optional;

/**
 * The result of a search for an event on a chain.
 *
 * @param <T> the description of the event
 */
public sealed interface Lookup<T> {
  /** The event was found. */
  record Found<T>(T value) implements Lookup<T> {}

  /** The chain's state shows that the event has not happened yet. */
  record NotYet<T>() implements Lookup<T> {}

  /**
   * The event has happened, but its block is pruned or beyond the search's limit.
   *
   * @param mayBeLate whether the RPC may only be slower to index the event than to show its state
   */
  record Unavailable<T>(String why, boolean mayBeLate) implements Lookup<T> {
    public Unavailable(String why) {
      this(why, /* mayBeLate= */ false);
    }
  }

  /** Returns whether the same search may find the event later. */
  default boolean isAwaited() {
    return this instanceof NotYet
        || (this instanceof Unavailable<T> missing && missing.mayBeLate());
  }

  /** Returns the event, if it was found. */
  default Optional<T> found() {
    return this instanceof Found<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** Returns why an event that has happened could not be read. */
  default Optional<String> obstacle() {
    return this instanceof Unavailable<T>(String why, _) ? Optional.of(why) : Optional.empty();
  }
}
