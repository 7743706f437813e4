package dev.mallard.node.routine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the daily budgets for the transactions that a node sends by itself, and the other figures
 * about them that survive a restart.
 */
final class DailyBudgetTest {
  @TempDir private Path folder;
  private Instant now = Instant.parse("2030-01-01T23:10:00Z");

  /** Returns a budget that is loaded from the folder, so that each call simulates a restart. */
  private DailyBudget budget(String kind) {
    return new DailyBudget(new RoutineRecords(folder), kind, BigInteger.valueOf(100), () -> now);
  }

  private boolean reserve(long cost) {
    return budget("release").tryReserve(BigInteger.valueOf(cost));
  }

  @Test
  void neitherARestartNorMidnightResetsABudget() {
    assertTrue(reserve(60));
    now = now.plus(Duration.ofHours(2));
    assertFalse(reserve(41));
    assertTrue(reserve(40));
    assertTrue(budget("price").tryReserve(BigInteger.valueOf(100)));
    now = now.plus(Duration.ofHours(22).minusSeconds(1));
    assertFalse(reserve(1));
    now = now.plusSeconds(1);
    assertFalse(reserve(61));
    assertTrue(reserve(60));
  }

  @Test
  void aRefundFreesItsAmountAndNoMore() {
    assertTrue(reserve(100));
    budget("release").refund(BigInteger.valueOf(30));
    assertFalse(reserve(31));
    budget("release").refund(BigInteger.valueOf(500));
    assertFalse(reserve(101));
    assertTrue(reserve(100));
  }

  @Test
  void aFalseTimeBlocksForOneDay() {
    Instant real = now;
    now = real.plus(Duration.ofDays(999));
    assertTrue(reserve(100));
    now = real;
    assertFalse(reserve(1));
    now = real.plus(DailyBudget.DAY);
    assertTrue(reserve(100));
  }

  @Test
  void aFalseTimeErasesNoSpending() throws IOException {
    assertTrue(reserve(100));
    RoutineRecords.State _ = new RoutineRecords(folder).read(now.plus(Duration.ofDays(999)));
    assertFalse(reserve(1));
  }

  @Test
  void theFileStopsGrowingAfterAWeek() throws IOException {
    for (int hour = 0; hour < 200; hour++) {
      now = now.plus(Duration.ofHours(1));
      assertTrue(reserve(1));
    }
    assertTrue(Files.readAllLines(folder.resolve("routine.txt")).size() < 175);
    RoutineRecords.State state = new RoutineRecords(folder).read(now);
    assertEquals(BigInteger.valueOf(168), state.sum("release", RoutineRecords.WEEK));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "release@1 5\n", "release@x 5\nend\n"})
  void aDamagedFileCountsAsASpentDay(String text) throws IOException {
    Files.writeString(folder.resolve("routine.txt"), text);
    assertFalse(reserve(1));
    now = now.plus(DailyBudget.DAY);
    assertTrue(reserve(100));
  }

  @Test
  void nothingIsSpentThatCannotBeRecorded() throws IOException {
    Files.createDirectory(folder.resolve("routine.txt.new"));
    assertFalse(reserve(1));
  }

  @Test
  void theForecastIgnoresTopUps() throws IOException {
    RoutineRecords records = new RoutineRecords(folder);
    for (long balance : List.of(1_000L, 930L, 5_000L, 4_930L)) {
      records.update(now, state -> Accounts.onBalance(state, BigInteger.valueOf(balance)));
    }
    BigInteger balance = BigInteger.valueOf(1_400);
    assertEquals(OptionalDouble.of(10), Accounts.daysLeft(records.read(now), balance));
    Instant later = now.plus(Duration.ofDays(2));
    assertEquals(OptionalDouble.of(70), Accounts.daysLeft(records.read(later), balance));
    Instant idle = now.plus(RoutineRecords.WEEK);
    assertEquals(OptionalDouble.empty(), Accounts.daysLeft(records.read(idle), balance));
  }

  @Test
  void aClaimIsNoEarning() throws IOException {
    RoutineRecords records = new RoutineRecords(folder);
    RsmId remote = new RsmId(2);
    Iterator<Accounts.Fees> reads = List.of(fees(50, 0), fees(80, 0), fees(5, 80)).iterator();
    Accounts accounts = new Accounts(records, Map.of(remote, reads::next));
    while (reads.hasNext()) {
      now = now.plus(DailyBudget.DAY);
      accounts.poll(Rounds.at(now, new Turn(0, 1)));
    }
    assertEquals(Map.of(remote, fees(5, 80)), accounts.fees());
    assertEquals(
        BigInteger.valueOf(35),
        records.read(now).sum(Accounts.earned(remote), RoutineRecords.WEEK));
  }

  private static Accounts.Fees fees(long unclaimed, long paid) {
    return new Accounts.Fees(
        BigInteger.valueOf(unclaimed), BigInteger.valueOf(paid), BigInteger.ONE);
  }
}
