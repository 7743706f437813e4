package dev.mallard.picsou;

import static dev.mallard.picsou.ReceiverLag.STALL_TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("LOG-2")
final class ReceiverLagTest {
  private static final long DISCONNECTED = Long.MIN_VALUE;

  /** Four equal receivers, of which one may be Byzantine. */
  private static final StakeTable RECEIVERS = Tables.bft(2, 1, 1, 1, 1);

  private ReceiverLag lag = new ReceiverLag(0, 800);

  private void transmit(int entries, int bytes) {
    for (int i = 0; i < entries; i++) {
      lag.onTransmitted(bytes);
    }
  }

  private List<Integer> awaited(long nowMillis, long... acks) {
    return lag
        .awaited(
            RECEIVERS,
            receiver -> {
              long ack = acks[RECEIVERS.indexOf(receiver).orElseThrow()];
              return ack == DISCONNECTED ? OptionalLong.empty() : OptionalLong.of(ack);
            },
            nowMillis)
        .stream()
        .map(receiver -> RECEIVERS.indexOf(receiver).orElseThrow())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "10, 49, false", "10, 50, true", "10, 80, true", "10, 81, false",
    "0, 2559, false", "0, 2560, true", "0, 4096, true", "0, 4097, false"
  })
  void onlyReceiversNearTheEndOfWhatIsRetainedAreAwaited(int bytes, int behind, boolean isAwaited) {
    transmit(10_000, bytes);
    long ack = 10_000L - behind;

    assertEquals(isAwaited ? List.of(2, 3) : List.of(), awaited(0, 10_000, 10_000, ack, ack));
  }

  @ParameterizedTest
  @CsvSource({"70", "71", "-1", "9223372036854775807", "-9223372036854775808"})
  void theByzantineStakeAloneIsNotAwaited(long otherAck) {
    transmit(70, 10);

    assertEquals(List.of(), awaited(0, 70, 70, otherAck, 0));
  }

  @Test
  void aReceiverIsAwaitedOnlyWhileItsAckAdvances() {
    transmit(75, 10);
    assertEquals(List.of(1, 2, 3), awaited(0, 75, 1, 1, 1));
    assertEquals(List.of(1, 2, 3), awaited(STALL_TIMEOUT_MILLIS - 1, 75, 2, 2, 0));

    assertEquals(List.of(1, 2), awaited(STALL_TIMEOUT_MILLIS, 75, 2, 2, 1));
    assertEquals(List.of(), awaited(2 * STALL_TIMEOUT_MILLIS, 75, 2, 2, 1));
  }

  @Test
  void timeWithoutALagDoesNotCountTowardsTheTimeout() {
    transmit(1, 10);
    assertEquals(List.of(), awaited(0, 1, 1, 1, 1));
    transmit(70, 10);

    assertEquals(List.of(2, 3), awaited(5 * STALL_TIMEOUT_MILLIS, 71, 71, 1, 1));
  }

  @Test
  void aRestartedSenderCountsTheEntriesThatItTransmittedBefore() {
    lag = new ReceiverLag(1_000_000, Long.MAX_VALUE);

    assertEquals(List.of(2, 3), awaited(0, 1_000_000, 999_999, 996_000, 996_000));
  }
}
