package dev.mallard.picsou.internal.replica.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.StakeTable;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("EPOCH-9")
class RollbackDetectorTest {
  private final StakeTable table = Validators.ofDestination(Blocks.STREAM, 25, 25, 25, 25).table();
  private final RollbackDetector detector = new RollbackDetector();
  private long now;

  /**
   * Runs for the given time while replica i reports {@code values[i]} each second, and returns the
   * result of the last poll.
   */
  private OptionalLong after(int seconds, long frontier, long... values) {
    OptionalLong found = OptionalLong.empty();
    for (int second = 0; second < seconds; second++) {
      now += 1_000;
      for (int i = 0; i < values.length; i++) {
        detector.onReport(table.replica(i), values[i], now);
      }
      found = detector.poll(table, frontier, now);
    }
    return found;
  }

  @Test
  void aFaultyReplicaCannotPullTheResultBelowAQuack() {
    assertEquals(OptionalLong.empty(), after(5, 100, 0, 7, 8, 100));
    assertEquals(OptionalLong.of(8), after(10, 100, 0, 7, 8, 100));
  }

  @Test
  void aFrontierIsKeptWhileAQuackSupportsIt() {
    assertEquals(OptionalLong.empty(), after(60, 100, 0, 0, 100, 100));
  }

  @Test
  void anAdvancingFrontierIsKept() {
    for (int frontier = 100; frontier < 110; frontier++) {
      assertEquals(OptionalLong.empty(), after(5, frontier, 1, 1, 1, 1));
    }
  }

  @Test
  void reportsThatAreNotRepeatedCauseNoRollback() {
    assertEquals(OptionalLong.empty(), after(1, 100, 99, 99, 99, 99));
    assertEquals(OptionalLong.empty(), after(60, 100));
  }
}
