package dev.mallard.operations.family.model.price;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.connect.AlgorandPrices;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.price.PriceSchedule.Stage;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the planning of price changes. {@code PriceCommandTest} runs such schedules on the real
 * contracts.
 */
final class PriceScheduleTest {
  private static final long GWEI = 1_000_000_000;
  private static final long GAS = 600_000;
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  private static Price gwei(long gwei) {
    return new Price(BigInteger.valueOf(gwei * GWEI), GAS);
  }

  private static PriceSchedule plan(Price first, Price wanted, Stage stage, boolean canMove) {
    PriceBounds bounds =
        new PriceBounds(new PriceRange(first), START, Optional.of(START).filter(any -> canMove));
    return PriceSchedule.plan(first, bounds, stage, wanted, START);
  }

  /** Returns each step as "DAY: GWEI", followed by " moves" if the step moves the price range. */
  private static List<String> days(PriceSchedule schedule) {
    return schedule.steps().stream()
        .map(step ->
            Duration.between(START, step.notBefore()).toDays()
                + (": " + step.price().weiPerGas().longValueExact() / GWEI)
                + (step.movesRange() ? " moves" : ""))
        .toList();
  }

  @Test
  void aPriceDoublesOrHalvesEachDay() {
    assertEquals(
        List.of("1: 32", "2: 64", "3: 100"), days(plan(gwei(16), gwei(100), Stage.STARTED, true)));
    assertEquals(List.of("1: 8", "2: 5"), days(plan(gwei(16), gwei(5), Stage.STARTED, true)));
    assertEquals(List.of(), days(plan(gwei(16), gwei(16), Stage.STARTED, true)));
  }

  @Test
  void beyondTheRangeEachDoublingWaitsThirtyDays() {
    assertEquals(
        List.of("1: 20", "2: 40", "3: 80", "4: 100", "30: 200 moves", "60: 300 moves"),
        days(plan(gwei(10), gwei(300), Stage.STARTED, true)));
  }

  @Test
  void aRangeThatMayMoveIsUsedWithoutAStopAtItsEdge() {
    PriceBounds old =
        new PriceBounds(
            new PriceRange(gwei(10)), START, Optional.of(START.minus(Duration.ofDays(30))));
    assertEquals(
        List.of("1: 160 moves", "2: 200"),
        days(PriceSchedule.plan(gwei(80), old, Stage.STARTED, gwei(200), START)));
  }

  @Test
  void aPriceInsideTheRangeMovesNoRange() {
    PriceBounds old =
        new PriceBounds(
            new PriceRange(gwei(10)), START, Optional.of(START.minus(Duration.ofDays(30))));
    Price wanted = new Price(gwei(40).weiPerGas(), GAS * 5 / 2);
    assertEquals(
        List.of("1: 50", "2: 40"),
        days(PriceSchedule.plan(gwei(100), old, Stage.STARTED, wanted, START)));
  }

  @Test
  void theRangeOfVersion1NeverMoves() {
    PriceSchedule schedule = plan(gwei(10), gwei(300), Stage.STARTED, false);
    assertFalse(schedule.isReachable());
    assertEquals(gwei(100), schedule.reached());
  }

  @Test
  void beforeTheFirstMessageThereIsNoDailyWait() {
    assertEquals(List.of("0: 5000"), days(plan(gwei(10), gwei(5_000), Stage.UNBOUND, true)));
    assertEquals(List.of("0: 20", "0: 30"), days(plan(gwei(10), gwei(30), Stage.BOUND, true)));
  }

  @Test
  void aFreeStreamCanGetAPriceButNotTheReverse() {
    assertEquals(List.of("1: 1", "30: 2 moves"), days(plan(gwei(0), gwei(2), Stage.STARTED, true)));
    assertFalse(plan(gwei(1), gwei(0), Stage.STARTED, true).isReachable());
  }

  @Test
  void halvingAnOddPriceKeepsTheMessageGas() {
    Price odd = new Price(BigInteger.valueOf(8 * GWEI + 1), GAS);
    PriceSchedule schedule = plan(odd, gwei(1), Stage.STARTED, true);
    assertTrue(schedule.isReachable());
    assertEquals(
        new Price(BigInteger.valueOf(4 * GWEI + 1), GAS), schedule.steps().getFirst().price());
  }

  @Test
  void theMessageGasSharesTheDailyBound() {
    Price wanted = new Price(gwei(20).weiPerGas(), 2 * GAS);
    assertEquals(
        List.of(gwei(20), wanted),
        plan(gwei(10), wanted, Stage.STARTED, true).steps().stream()
            .map(PriceSchedule.Step::price)
            .toList());
  }

  /**
   * Returns the steps between two of Algorand's prices, which are in microALGO for a million gas.
   */
  private static List<Long> onAlgorand(long first, long wanted) {
    Price present = new Price(AlgorandPrices.weiPerGas(first), GAS);
    PriceBounds bounds =
        new PriceBounds(new PriceRange(present, AlgorandPrices.RULES), START, Optional.of(START));
    return PriceSchedule.plan(
            present, bounds, Stage.STARTED, new Price(AlgorandPrices.weiPerGas(wanted), GAS), START)
        .steps()
        .stream()
        .map(step -> AlgorandPrices.price(step.price().weiPerGas()))
        .toList();
  }

  @Test
  void algorandRoundsItsBoundsDownToWholeUnits() {
    assertEquals(
        List.of(1_000_009L, 500_004L, 250_002L, 200_001L, 100_000L),
        onAlgorand(2_000_019, 100_000));
    assertEquals(List.of(100_000L, 200_000L, 300_000L), onAlgorand(0, 300_000));
  }

  @Test
  void microAlgosBecomeWei() {
    assertEquals(
        BigInteger.valueOf(2_000_000), AlgorandPrices.RULES.roundUp(BigInteger.valueOf(1_000_001)));
    DeliveryTotals entry = DeliveryTotals.ofEntry(0, BigInteger.TEN.pow(6), 0, 0);
    assertEquals(BigInteger.TEN.pow(18), entry.withFeesFrom(AlgorandChain.ALGO).feesWei());
    assertEquals(entry, entry.withFeesFrom(Currency.EVM));
  }
}
