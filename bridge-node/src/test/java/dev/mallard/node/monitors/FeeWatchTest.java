package dev.mallard.node.monitors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.model.guide.FeeReport;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FeeWatchTest {
  private final List<String> logged = new ArrayList<>();
  private ReadLimit.Read<FeeReport> next = () -> new FeeReport(false, "");
  private final FeeWatch watch = new FeeWatch(Map.of(StreamId.parse("1-2"), () -> next.run()));

  private Health poll(ReadLimit.Read<FeeReport> reading) {
    next = reading;
    watch.poll(logged::add);
    return watch.health().getFirst();
  }

  @Test
  void aLossRaisesANoticeThatIsLoggedOnceAndClears() {
    poll(() -> new FeeReport(true, "a loss of 1"));
    Health loss = poll(() -> new FeeReport(true, "a loss of 2"));
    assertTrue(loss.ok() && loss.isNotice());
    assertTrue(loss.remedy().contains("mallard price"));
    assertEquals(List.of("stream 1-2: a loss of 1"), logged);
    assertEquals(
        HealthCode.FEES.of(new StreamId(new RsmId(1), new RsmId(2))).passing("no loss"),
        poll(() -> new FeeReport(false, "no loss")));
  }

  @Test
  void aFailedPollKeepsTheLastReportAndShowsTheError() {
    ReadLimit.Read<FeeReport> failing =
        () -> {
          throw new IOException("connection refused");
        };
    assertFalse(poll(failing).isNotice());
    poll(() -> new FeeReport(true, "a loss"));
    Health health = poll(failing);
    assertTrue(health.ok() && health.isNotice());
    assertEquals("a loss | the last poll failed: connection refused", health.detail());
  }
}
