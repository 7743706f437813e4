package dev.mallard.node.routine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Defines a fixture for compatibility tests: a sample of {@code routine.txt}, in which nodes since
 * release 0.5.0 record their spending, earnings and failed payout releases.
 */
final class RoutineSample {
  static final Instant NOW = Instant.ofEpochSecond(1_799_000_000);
  static final RsmId REMOTE = new RsmId(2);

  private RoutineSample() {}

  /** Writes the file into the folder given as the only argument. */
  public static void main(String[] args) throws IOException {
    RoutineRecords records = new RoutineRecords(Path.of(args[0]));
    assertTrue(budget(records, "release").tryReserve(BigInteger.valueOf(100)));
    assertTrue(budget(records, "release").share(50, true).tryReserve(BigInteger.valueOf(200)));
    assertTrue(budget(records, "price").tryReserve(BigInteger.valueOf(40)));
    records.update(
        NOW,
        state -> {
          Accounts.onBalance(state, BigInteger.valueOf(5_000));
          Accounts.onBalance(state, BigInteger.valueOf(4_660));
          state.add(Accounts.earned(REMOTE), BigInteger.valueOf(70));
          state.put("failures.2-1-7", BigInteger.TWO);
          state.put("failed-at.2-1-7", BigInteger.valueOf(NOW.getEpochSecond()));
        });
  }

  static DailyBudget budget(RoutineRecords records, String kind) {
    return new DailyBudget(records, kind, BigInteger.valueOf(1_000), () -> NOW);
  }
}
