package dev.mallard.operations.family.model.price;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The price changes that lead from the current price to a wanted price, each as early as the Outbox
 * allows.
 *
 * @param reached the price after the last step, which differs from the wanted price if the bounds
 *     prevent reaching it
 */
public record PriceSchedule(Price wanted, List<Step> steps, Price reached) {
  /**
   * An upper bound on the number of steps. Real schedules stay far below it: a step normally
   * doubles or halves {@code weiPerGas} or {@code messageGas}, which have only 56 and 32 bits.
   */
  private static final int STEPS_MAX = 400;

  public PriceSchedule {
    steps = List.copyOf(steps);
  }

  /**
   * One call of {@code setPrice}.
   *
   * @param notBefore the first timestamp at which the contract accepts the call; may be in the past
   * @param movesRange whether the call also moves the Outbox's range of allowed prices
   */
  public record Step(Price price, Instant notBefore, boolean movesRange) {}

  /** The stage of a stream's setup, which determines the limits on a price change. */
  public enum Stage {
    /**
     * The stream has sent no entry, and the TokenBridge is not connected to the destination yet or
     * has version 1. Any price can be set at once.
     */
    UNBOUND,
    /**
     * The TokenBridge is connected to the destination, but the stream has sent no entry. The {@link
     * PriceRange} limits each change, but changes need not be a day apart.
     */
    BOUND,
    /**
     * The stream has sent an entry. The {@link PriceRange} limits each change, and changes must be
     * a day apart.
     */
    STARTED
  }

  /** Returns whether the steps end at the wanted price. */
  public boolean isReachable() {
    return reached.equals(wanted);
  }

  /**
   * Plans the price changes that lead to the wanted price. The Outbox moves its {@link PriceRange}
   * only after 30 undisturbed days. The times assume that no disturbance, such as a pause, a
   * cancelled payout or a full stream, restarts that wait.
   */
  public static PriceSchedule plan(
      Price present, PriceBounds bounds, Stage stage, Price wanted, Instant now) {
    if (stage == Stage.UNBOUND && !present.equals(wanted)) {
      return new PriceSchedule(wanted, List.of(new Step(wanted, bounds.setAt(), false)), wanted);
    }
    List<Step> steps = new ArrayList<>();
    Price price = present;
    PriceBounds state = bounds;
    boolean waits = stage == Stage.STARTED;
    while (!price.equals(wanted) && steps.size() < STEPS_MAX) {
      Instant allowed = waits ? state.setAt().plus(PriceBounds.PRICE_INTERVAL) : state.setAt();
      Optional<Step> next = next(price, state, wanted, allowed, now);
      if (next.isEmpty()) {
        break;
      }
      Step step = next.get();
      Instant time = later(step.notBefore(), now);
      state =
          step.movesRange()
              ? new PriceBounds(state.range().movedTowards(price), time, Optional.of(time))
              : new PriceBounds(state.range(), time, state.rangeSetAt());
      // Moving the range of allowed prices sends an entry on the stream. Once a stream has an
      // entry, price changes must be a day apart.
      waits |= step.movesRange();
      price = step.price();
      steps.add(step);
    }
    return new PriceSchedule(wanted, steps, price);
  }

  /**
   * Returns the next price change towards {@code wanted}, or empty if none is possible. The allowed
   * {@link PriceRange} can be moved only once per {@link PriceBounds#RANGE_INTERVAL}. Until it can
   * be moved, a smaller step within the current range is preferred to waiting.
   */
  private static Optional<Step> next(
      Price present, PriceBounds bounds, Price wanted, Instant allowed, Instant now) {
    PriceRange range = bounds.range();
    Price inside = range.step(present, wanted);
    Price outside = range.movedTowards(present).step(present, wanted);
    boolean isAtEdge = inside.equals(present);
    if (bounds.rangeSetAt().isPresent() && !range.contains(outside) && !outside.equals(present)) {
      Instant movable = bounds.rangeSetAt().get().plus(PriceBounds.RANGE_INTERVAL);
      if (isAtEdge || (!range.contains(wanted) && !movable.isAfter(later(allowed, now)))) {
        return Optional.of(new Step(outside, later(allowed, movable), true));
      }
    }
    return isAtEdge ? Optional.empty() : Optional.of(new Step(inside, allowed, false));
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
