package dev.mallard.operations.algorand.price;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.operations.algorand.connect.AlgorandPrices;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StreamTermsTest {
  private static final RsmId SOURCE = new RsmId(1);
  private static final RsmId DESTINATION = new RsmId(2);
  private static final long DAY = Duration.ofDays(1).toSeconds();
  private static final long PRICE = 200_000;
  private static final long GAS = 600_000;

  /**
   * Plans the steps that raise the message price to twenty times its value. Times are days since
   * the first price was set.
   */
  @ParameterizedTest
  @CsvSource({
    "0, false, 0, 0, 0",
    "0, true, 0, 0, 0 0 0 0 30",
    "1, false, 0, 0, 1 2 3 4 30",
    "1, true, 7, 2, 1 2 3 4 37",
    "1, true, 7, 9, 1 2 3 4 39"
  })
  void tokensEntriesAndDisturbancesDelayTheSteps(
      long count, boolean hasTokens, long pausedUntil, long disturbedUntil, String days) {
    StreamBox box = stream(count, hasTokens, pausedUntil, disturbedUntil, false);
    PriceTerms terms = StreamTerms.of(SOURCE, DESTINATION, box, 1, Instant.EPOCH);
    Price wanted = new Price(AlgorandPrices.weiPerGas(20 * PRICE), GAS);

    PriceSchedule schedule =
        PriceSchedule.plan(terms.price(), terms.bounds(), terms.stage(), wanted, terms.now());

    assertEquals(
        days,
        schedule.steps().stream()
            .map(step -> Long.toString(step.notBefore().getEpochSecond() / DAY))
            .collect(Collectors.joining(" ")));
  }

  @ParameterizedTest
  @CsvSource({"false, 0, false", "true, 0, true", "true, 29, true", "true, 30, false"})
  void aMoveOfTheRangeIsReportedFor30Days(boolean isRangeMoved, long day, boolean isReported) {
    PriceTerms terms =
        StreamTerms.of(
            SOURCE,
            DESTINATION,
            stream(1, true, 0, 0, isRangeMoved),
            1,
            Instant.ofEpochSecond(day * DAY));

    assertEquals(
        isReported ? List.of(Governance.Kind.PRICE_RANGE) : List.of(),
        terms.notices().stream().map(Governance.Notice::kind).toList());
  }

  private static StreamBox stream(
      long count, boolean hasTokens, long pausedUntil, long disturbedUntil, boolean isRangeMoved) {
    return new StreamBox(
        count,
        Hash32.ZERO,
        0,
        1,
        1,
        BridgeAddress.ZERO,
        BridgeAddress.ZERO,
        BundleLimits.V1,
        pausedUntil * DAY,
        0,
        false,
        false,
        0,
        disturbedUntil * DAY,
        PRICE,
        GAS,
        0,
        PRICE,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        Bytes.EMPTY,
        0,
        isRangeMoved,
        hasTokens,
        PRICE,
        Hash32.ZERO,
        0,
        0,
        0,
        0);
  }
}
