package dev.mallard.picsou.internal.net;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import io.vertx.core.Context;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Shuts networks down at random instants, while they dial, shake hands and exchange addresses. */
final class NetworkShutdownTest {
  private static final int ROUNDS = Integer.getInteger("mallard.shutdowns", 10);
  private static final long INSTANT_NANOS_MAX = 20_000_000;

  @Test
  void noEventLoopThrowsDuringAShutdown() {
    Random random = new Random(1);
    Queue<Throwable> unhandled = new ConcurrentLinkedQueue<>();
    for (int round = 0; round < ROUNDS; round++) {
      try (NetworkFixture fixture = new NetworkFixture(6)) {
        fixture.vertx().exceptionHandler(unhandled::add);
        // The last three replicas stay offline, so the others keep dialing them.
        for (int replica = 0; replica < 3; replica++) {
          fixture.start(replica, eagerLimits(), new FakeListener());
        }
        LockSupport.parkNanos(random.nextLong(INSTANT_NANOS_MAX));
      }
      if (!unhandled.isEmpty()) {
        fail("an event loop threw in round " + round, unhandled.peek());
      }
    }
  }

  @Test
  void tasksForAStoppedEventLoopAreDropped() {
    Context context;
    try (NetworkFixture fixture = new NetworkFixture(0)) {
      context = VertxInternals.newEventLoopContext(fixture.vertx());
    }
    assertThrows(RejectedExecutionException.class, () -> context.runOnContext(ignored -> {}));
    assertDoesNotThrow(() -> VertxInternals.runUnlessStopped(context, () -> fail("the task ran")));
  }

  private static NetLimits eagerLimits() {
    NetLimits usual = NetworkFixture.limits();
    return new NetLimits(
        usual.wire(),
        new NetLimits.Deadlines(10_000, 10_000, 10_000, 10_000, 2_000, 6_000, 1),
        usual.admission(),
        usual.outbound(),
        usual.inbound(),
        new NetLimits.Retry(2, 2, 1_000, 300, 1_000));
  }
}
