package dev.mallard.testnet.sim.world;

import dev.mallard.testnet.sim.spec.Violation;
import java.util.List;
import java.util.function.Consumer;

/**
 * All checkers of a run. The first violation is kept: it may be thrown inside a future or a step of
 * code that catches everything.
 */
final class Checkers {
  private final List<Checker> all;
  private final Consumer<Violation> onViolation;

  Checkers(List<Checker> all, Consumer<Violation> onViolation) {
    this.all = List.copyOf(all);
    this.onViolation = onViolation;
  }

  /** Tells all of them of something that happened. */
  void tell(Consumer<Checker> what) {
    try {
      for (Checker checker : all) {
        what.accept(checker);
      }
    } catch (Violation violation) {
      onViolation.accept(violation);
      throw violation;
    }
  }
}
