package dev.mallard.node.routine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoutineReportTest {
  @ParameterizedTest
  @CsvSource({"1, false, true", "1, true, false", "0, false, false"})
  void aDuePayoutIsANoticeAtOnceWithoutABudget(int due, boolean hasBudget, boolean isNotice) {
    Health check =
        RoutineReport.payouts(
            new StreamId(new RsmId(1), new RsmId(2)),
            new Releases.Report(1, due, Duration.ZERO, 0, "", 0, Duration.ZERO),
            hasBudget);

    assertTrue(check.ok());
    assertEquals(isNotice, check.isNotice());
    assertEquals(isNotice, check.remedy().contains("set routine.release-budget"));
  }
}
