package dev.mallard.picsou.internal.c3b.base;

import java.util.function.Supplier;

/**
 * Checks the conditions that must hold after every input to a protocol state machine. The checks
 * also run in production. As long as the fault model holds, a violation indicates a bug in this
 * code, not peer misbehaviour.
 */
public final class Invariant {
  private Invariant() {}

  /**
   * Throws if an invariant is violated, so that the stream stops instead of continuing from an
   * invalid state.
   *
   * @throws IllegalStateException if {@code holds} is false
   */
  public static void check(boolean holds, Supplier<String> description) {
    if (!holds) {
      throw new IllegalStateException("invariant broken: " + description.get());
    }
  }
}
