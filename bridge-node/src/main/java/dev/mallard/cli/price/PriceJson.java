package dev.mallard.cli.price;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.node.api.json.GovernanceJson;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceRange;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.flow.price.Coverage;
import dev.mallard.operations.flow.price.PriceChange;
import dev.mallard.operations.flow.price.PriceReview.Findings;
import dev.mallard.operations.flow.price.StreamPrice;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The report of {@code mallard price --json}.
 *
 * @param directions the message price and delivery cost of each stream, before {@code --set}
 *     changed anything
 * @param calls the {@code setPrice} calls that were due when the command ran, each with its state
 *     after {@code --set} ran; empty without {@code --set}
 */
record PriceJson(List<Direction> directions, List<Call> calls) {

  record Call(
      RsmId chain,
      String description,
      BridgeAddress to,
      String data,
      Change.State state,
      OptionalLong proposal,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String next) {}

  record Direction(
      RsmId source,
      RsmId destination,
      Price price,
      Instant setAt,
      PriceRange.Interval range,
      long usualMessageGas,
      BigInteger destinationGasPrice,
      String feeShare,
      Optional<String> rate,
      DeliveryTotals measured,
      DeliveryTotals receipts,
      Optional<Comparison> past,
      Comparison current,
      boolean transfersMayPayLowestPrice,
      List<GovernanceJson.Notice> notices,
      Optional<Schedule> schedule) {}

  record Comparison(
      BigInteger earnedWei,
      BigInteger costWei,
      Optional<String> breakEvenRate,
      Optional<Boolean> isCovered) {}

  record Schedule(
      Price wanted,
      boolean isReachable,
      Price reached,
      boolean isRangeHeld,
      List<PriceSchedule.Step> steps) {}

  static PriceJson of(List<Findings> findings, List<Call> calls) {
    return new PriceJson(findings.stream().map(PriceJson::direction).toList(), calls);
  }

  private static Direction direction(Findings found) {
    StreamPrice stream = found.stream();
    return new Direction(
        stream.source().id(),
        stream.destination().id(),
        stream.price(),
        stream.terms().bounds().setAt(),
        stream.terms().bounds().range().weiPerGas(),
        stream.terms().usualMessageGas(),
        stream.costs().gasPrice(),
        stream.share().fraction(),
        found.rate().map(BigDecimal::toPlainString),
        stream.measured(),
        stream.costs().withoutMessages(),
        Optional.of(comparison(stream.past(), found.rate()))
            .filter(any -> stream.measured().deliveries() > 0),
        comparison(stream.current(), found.rate()),
        stream.hasLowestPrice(),
        GovernanceJson.notices(stream.terms().notices()),
        found.change().map(PriceJson::schedule));
  }

  private static Comparison comparison(Coverage coverage, Optional<BigDecimal> rate) {
    return new Comparison(
        coverage.earnedWei(),
        coverage.costWei(),
        coverage.breakEvenRate(),
        coverage.isCovered(rate));
  }

  private static Schedule schedule(PriceChange change) {
    PriceSchedule schedule = change.schedule();
    return new Schedule(
        schedule.wanted(),
        schedule.isReachable(),
        schedule.reached(),
        change.isRangeHeld(),
        schedule.steps());
  }
}
