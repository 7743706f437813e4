package dev.mallard.family.quote;

import java.io.IOException;

/**
 * A read of a chain that may already run in the background.
 *
 * @param <T> the result
 */
@FunctionalInterface
public interface PendingRead<T> {
  /** Waits for the result. */
  T get() throws IOException;
}
