package dev.mallard.operations.flow.price;

import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceBounds;
import dev.mallard.operations.family.model.price.PriceSchedule;
import java.io.IOException;
import java.util.Optional;

/**
 * A planned change of a stream's message price. The Outbox accepts only prices within a range that
 * moves gradually, so reaching the target price may take several steps.
 *
 * @param isRangeHeld whether the Outbox refused a simulated step that moves the range, as it does
 *     for some time after a pause or a cancelled payout. The Outbox does not expose when that time
 *     began, so the schedule assumes that it begins now
 */
public record PriceChange(StreamPrice stream, PriceSchedule schedule, boolean isRangeHeld) {
  /**
   * Plans the steps from the stream's current message price to {@code wanted}. If the first step is
   * due now and would move the Outbox's range of allowed prices, it is simulated; if the Outbox
   * refuses it, the schedule is postponed.
   */
  public static PriceChange plan(StreamPrice stream, Price wanted) throws IOException {
    PriceSchedule schedule = schedule(stream, stream.terms().bounds(), wanted);
    if (schedule.steps().isEmpty()
        || !stream
            .source()
            .outbox()
            .isMoveRefused(stream.destination().id(), schedule.steps().getFirst())) {
      return new PriceChange(stream, schedule, false);
    }
    PriceBounds held =
        new PriceBounds(
            stream.terms().bounds().range(),
            stream.terms().bounds().setAt(),
            Optional.of(stream.terms().now()));
    return new PriceChange(stream, schedule(stream, held, wanted), true);
  }

  private static PriceSchedule schedule(StreamPrice stream, PriceBounds bounds, Price wanted) {
    return PriceSchedule.plan(
        stream.price(), bounds, stream.terms().stage(), wanted, stream.terms().now());
  }

  /**
   * Returns the first step of the price schedule; empty if there is none, its time has not come, or
   * the schedule cannot reach the target price.
   */
  public Optional<PriceSchedule.Step> dueStep() {
    return schedule.steps().stream()
        .findFirst()
        .filter(step -> schedule.isReachable() && !step.notBefore().isAfter(stream.terms().now()));
  }
}
