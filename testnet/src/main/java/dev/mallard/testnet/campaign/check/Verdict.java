package dev.mallard.testnet.campaign.check;

import dev.mallard.testnet.sim.time.Timeline;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Records the first violation of a run. Checks report to it instead of throwing, because the node's
 * code would catch the exception.
 */
public final class Verdict {

  /** The properties that a run must satisfy. */
  public enum Property {
    SAFETY,
    RECOVERY,
    PROGRESS,
    TRUTH,
    COST
  }

  /** A violation of a property, at a moment of virtual time. */
  public record Failure(Property property, long atMillis, String what) {
    @Override
    public String toString() {
      return property.name().toLowerCase(Locale.ROOT) + " at " + atMillis / 1000 + " s: " + what;
    }
  }

  private final Timeline time;
  private Optional<Failure> failure = Optional.empty();

  public Verdict(Timeline time) {
    this.time = time;
  }

  /** Records a violation unless the condition holds. */
  public void require(boolean condition, Property property, Supplier<String> description) {
    if (!condition && failure.isEmpty()) {
      failure = Optional.of(new Failure(property, time.now(), description.get()));
    }
  }

  /** Returns the first violation, if any. */
  public Optional<Failure> failure() {
    return failure;
  }
}
