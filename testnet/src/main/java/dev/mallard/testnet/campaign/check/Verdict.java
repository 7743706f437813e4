package dev.mallard.testnet.campaign.check;

import dev.mallard.testnet.sim.time.Timeline;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The first violation of a run. Checks record it here and do not throw, because the node's code
 * would catch an exception.
 */
public final class Verdict {

  /** The properties that a run must have. */
  public enum Property {
    SAFETY,
    RECOVERY,
    PROGRESS,
    TRUTH,
    COST
  }

  /** A broken property, at a moment of virtual time. */
  public record Failure(Property property, long atMillis, String what) {
    @Override
    public String toString() {
      return property.name().toLowerCase(Locale.ROOT) + " at " + atMillis / 1000 + " s: " + what;
    }
  }

  private final Timeline time;
  private Optional<Failure> failure = Optional.empty();

  /** Starts without a violation. */
  public Verdict(Timeline time) {
    this.time = time;
  }

  /** Records a violation unless the condition holds. */
  public void require(boolean condition, Property property, Supplier<String> what) {
    if (!condition && failure.isEmpty()) {
      failure = Optional.of(new Failure(property, time.now(), what.get()));
    }
  }

  /** The first violation. */
  public Optional<Failure> failure() {
    return failure;
  }
}
