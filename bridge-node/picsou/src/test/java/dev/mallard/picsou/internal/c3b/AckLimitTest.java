package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The acks of a replica whose application confirms late. It acknowledges 32 bundles ahead. */
@Tag("LOG-2")
final class AckLimitTest {
  private static final StakeTable SOURCE = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.bft(2, 1, 1, 1, 1);
  private static final ReplicaId SENDER = SOURCE.replica(2);
  private static final C3bParameters PARAMETERS =
      new C3bParameters(4, 1 << 20, 4, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 4);

  private ReceiverHarness harness;

  private void start(long bytesMax, long stored) {
    List<Long> held = LongStream.rangeClosed(1, stored).boxed().toList();
    harness = new ReceiverHarness(PARAMETERS, SOURCE, DESTINATION, 0, held);
    harness.receiver.limitAcks(bytesMax);
  }

  private void deliver(long first, long last) {
    LongStream.rangeClosed(first, last).forEach(k -> harness.deliver(SENDER, k, k));
  }

  /** Returns the newest ack, after less time than a heartbeat takes. */
  private Effect.SendAck ack() {
    harness.advance(1_000);
    return harness.take(Effect.SendAck.class).getLast();
  }

  @Test
  void itAcceptsBundlesBeyondItsAckAndReportsNoneAsMissing() {
    start(Long.MAX_VALUE, 0);

    deliver(1, 65);

    assertEquals(64, harness.receiver.held());
    Effect.SendAck ack = ack();
    assertEquals(32, ack.cumulative());
    assertEquals(PhiList.EMPTY, ack.phi());
  }

  @Test
  void aReplicaThatLagsKeepsItsShareBeyondTheSendWindow() {
    start(Long.MAX_VALUE, 0);

    deliver(2, 33);
    deliver(1, 1);

    assertEquals(32, harness.receiver.held());
  }

  @Test
  void aConfirmationRaisesTheAckAtOnce() {
    start(Long.MAX_VALUE, 50);
    assertEquals(32, ack().cumulative());

    harness.execute(1);
    assertEquals(33, ack().cumulative());
    harness.execute(40);
    assertEquals(50, ack().cumulative());
  }

  @Test
  void theLimitOnBytesHoldsAfterASkipAndOverManyBundles() {
    start(1, 0);
    harness.execute(100);

    // Every seventh bundle is empty, and the steps keep those out of the first two places.
    for (long confirmed = 100; confirmed < 300; confirmed += 49) {
      deliver(confirmed + 1, confirmed + 49);
      assertEquals(confirmed + 1, ack().cumulative());
      harness.execute(confirmed + 1);
      assertEquals(confirmed + 2, ack().cumulative());
      harness.execute(confirmed + 49);
    }
  }
}
