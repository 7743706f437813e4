package dev.mallard.app.cli.holder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.app.cli.HaltReports;
import dev.mallard.app.cli.holder.StreamWarnings.Checks;
import dev.mallard.bridge.family.model.audit.StreamFault;
import dev.mallard.bridge.family.model.guide.Quote.Warning;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which stream warnings stop a transfer. */
final class StreamWarningsTest {
  private static final StreamId OUT = new StreamId(new RsmId(1), new RsmId(2));
  private static final Checks NO_FAULTS =
      new Checks(Optional::empty, Optional::empty, Optional::empty);

  private static Warning only(boolean isDeposit, Checks checks, HaltReports halts)
      throws IOException {
    List<Warning> warnings =
        new StreamWarnings(OUT, isDeposit, Duration.ofMinutes(1)).collect(checks, halts);
    assertEquals(1, warnings.size());
    return warnings.getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    // Columns: the tokens leave their origin chain; the fault is in the outgoing stream; the fault
    // is a reorg; it is fatal if the chains show it; it is fatal if a node reports it.
    "true, true, true, true, true",
    "true, false, true, true, true",
    "true, true, false, true, false",
    "true, false, false, true, false",
    "false, true, true, true, true",
    "false, false, true, false, false",
    "false, true, false, false, false",
    "false, false, false, false, false"
  })
  void aFaultIsFatalByItsKindAndDirection(
      boolean isDeposit, boolean isOutgoing, boolean isReorg, boolean onChains, boolean fromNode)
      throws IOException {
    StreamFault fault = new StreamFault(isOutgoing ? OUT : OUT.reverse(), "it broke", isReorg);
    Checks checks =
        new Checks(
            Optional::empty,
            () -> Optional.of(fault).filter(_ -> isOutgoing),
            () -> Optional.of(fault).filter(_ -> !isOutgoing));
    assertEquals(onChains, only(isDeposit, checks, HaltReports.NONE).isFatal());
    HaltReports halts = new HaltReports(List.of(fault), List.of(), List.of());
    assertEquals(fromNode, only(isDeposit, NO_FAULTS, halts).isFatal());
  }

  @Test
  void aCheckThatThrowsDoesNotStopAReturn() throws IOException {
    Checks checks =
        new Checks(
            Optional::empty,
            () -> {
              throw new ArithmeticException("out of range");
            },
            Optional::empty);
    Warning warning = only(false, checks, HaltReports.NONE);
    assertEquals("stream-unchecked", warning.code());
    assertTrue(warning.text().contains("out of range"), warning.text());
    assertFalse(warning.isFatal());
  }

  @Test
  @Timeout(60)
  void theSearchForAnOverdueMessageEndsAtTheDeadline() throws IOException {
    Checks checks =
        new Checks(
            () -> {
              new CountDownLatch(1).await();
              return Optional.empty();
            },
            Optional::empty,
            Optional::empty);
    Warning warning =
        new StreamWarnings(OUT, true, Duration.ZERO).collect(checks, HaltReports.NONE).getFirst();
    assertTrue(warning.text().contains("not checked for overdue messages"), warning.text());
    assertFalse(warning.isFatal());
  }
}
