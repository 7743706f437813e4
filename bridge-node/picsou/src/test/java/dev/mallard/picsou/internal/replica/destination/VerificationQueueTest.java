package dev.mallard.picsou.internal.replica.destination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.c3b.Effect;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.wire.PeerMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class VerificationQueueTest {
  private final PeerMessages messages = new PeerMessages(1);
  private final List<Long> started = new ArrayList<>();
  private final VerificationQueue queue =
      new VerificationQueue(verify -> started.add(verify.bundle().header().sequence()));

  private void add(long sequence) {
    queue.add(
        new Effect.VerifyBundle(
            Tables.bft(1, 1).replica(0), messages.bundle(sequence, 1).bundle()));
  }

  @Test
  void aFewRunAtOnceAndTheLowestOfTheRestGoesNext() {
    LongStream.range(100, 100 + VerificationQueue.RUNNING_MAX).forEach(this::add);
    assertEquals(VerificationQueue.RUNNING_MAX, started.size());
    started.clear();

    LongStream.of(900, 7, 50).forEach(this::add);
    assertEquals(List.of(), started);
    queue.onDone();
    queue.onDone();
    assertEquals(List.of(7L, 50L), started);
  }
}
