package dev.mallard.node.routine;

import static dev.mallard.node.routine.RoutineSample.NOW;
import static dev.mallard.node.routine.RoutineSample.budget;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a node continues from the spending records that an earlier release wrote by running
 * {@link RoutineSample}.
 */
final class ReleasedRoutineTest {
  @ParameterizedTest
  @ValueSource(strings = "5c1ed1e79")
  void theReleasedSpendingStillCountsAgainstTheBudgets(String release, @TempDir Path folder)
      throws IOException {
    Files.copy(Path.of("src/test/fixtures", release, "routine.txt"), folder.resolve("routine.txt"));
    RoutineRecords records = new RoutineRecords(folder);

    RoutineRecords.State state =
        records.update(NOW, stored -> Accounts.onBalance(stored, BigInteger.valueOf(4_600)));
    assertEquals(300, budget(records, "release").spent(state).intValue());
    assertEquals(40, budget(records, "price").spent(state).intValue());
    assertEquals(400, state.sum(Accounts.SPENT, DailyBudget.DAY).intValue());
    assertEquals(70, state.sum(Accounts.earned(RoutineSample.REMOTE), DailyBudget.DAY).intValue());
    assertEquals(2, state.count("failures.2-1-7"));
    assertEquals(NOW.getEpochSecond(), state.count("failed-at.2-1-7"));

    // Releases of the TokenBridge's payouts have left 900 of the budget. Token routes may use half
    // of that, and have used 200, so 250 remain.
    assertFalse(budget(records, "release").share(50, true).tryReserve(BigInteger.valueOf(251)));
    assertTrue(budget(records, "release").share(50, true).tryReserve(BigInteger.valueOf(250)));
  }
}
