package dev.mallard.picsou.internal.net.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.limit.LogThrottle;
import dev.mallard.picsou.internal.limit.TokenBucket;
import dev.mallard.picsou.internal.net.discovery.GrowthDetector;
import dev.mallard.picsou.internal.net.discovery.JitteredBackoff;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.WireLimits;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each of the network's limits in isolation, without sockets. */
@Tag("G-4")
class NetBoundsTest {
  private static final PeerMessage PING = new PeerMessage.Ping();
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  @Test
  void aQueueEnforcesItsMessageLimit() {
    OutboundQueue queue = new OutboundQueue(2, () -> 1000, new SendBudget(1 << 20, 0));
    queue.open(() -> {});
    assertTrue(queue.offer(PING, 1));
    assertTrue(queue.offer(PING, 1));
    assertFalse(queue.offer(PING, 1));
    assertEquals(1, queue.takeFrame(1, 10).messages().size());
    assertTrue(queue.offer(PING, 1));
  }

  @Test
  void aQueueEnforcesItsByteLimit() {
    OutboundQueue queue = new OutboundQueue(100, () -> 10, new SendBudget(1 << 20, 0));
    queue.open(() -> {});
    assertTrue(queue.offer(PING, 6));
    assertFalse(queue.offer(PING, 5));
    assertTrue(queue.offer(PING, 4));
    assertEquals(10, queue.queuedBytes());
  }

  @Test
  void aClosedQueueRejectsAndDiscardsMessages() {
    OutboundQueue queue = new OutboundQueue(100, () -> 100, new SendBudget(1 << 20, 0));
    assertFalse(queue.offer(PING, 1));
    queue.open(() -> {});
    assertTrue(queue.offer(PING, 1));
    assertEquals(1, queue.close());
    assertEquals(0, queue.queuedBytes());
    queue.open(() -> {});
    assertEquals(List.of(), queue.takeFrame(100, 100).messages());
  }

  @Test
  @Tag("SEND-1")
  void framesAreFilledUpToTheirSizeAndALargerMessageTravelsAlone() {
    OutboundQueue queue = new OutboundQueue(100, () -> 10_000, new SendBudget(1 << 20, 0));
    queue.open(() -> {});
    for (int size : new int[] {40, 40, 40, 500, 10}) {
      assertTrue(queue.offer(PING, size));
    }
    assertEquals(2, queue.takeFrame(100, 100).messages().size());
    assertEquals(1, queue.takeFrame(100, 100).messages().size());
    assertEquals(1, queue.takeFrame(100, 100).messages().size());
    assertEquals(1, queue.takeFrame(100, 100).messages().size());
    assertEquals(0, queue.queuedBytes());
  }

  @Test
  void aTokenBucketAllowsItsBurstAndThenRefillsOverTime() {
    TokenBucket rate = new TokenBucket(100, 50, 0);
    assertTrue(rate.tryAcquire(50, 0));
    assertFalse(rate.tryAcquire(1, 0));
    assertFalse(rate.tryAcquire(1, SECOND / 101));
    assertTrue(rate.tryAcquire(1, SECOND / 100));
    assertTrue(rate.tryAcquire(50, 10 * SECOND));
    assertFalse(rate.tryAcquire(1, 10 * SECOND));
  }

  @Test
  void frequentCallsDoNotLowerATokenBucketsRate() {
    TokenBucket rate = new TokenBucket(1000, 10, 0);
    int allowed = 0;
    for (long now = 0; now < SECOND; now += SECOND / 7001) {
      allowed += rate.tryAcquire(1, now) ? 1 : 0;
    }
    assertTrue(allowed > 1000 && allowed <= 1010, "allowed " + allowed);
  }

  @Test
  void backOffDoublesUpToItsMaximumAndKeepsHalfAtLeast() {
    JitteredBackoff backoff = new JitteredBackoff(100, 1000, new Random(1));
    for (int full : new int[] {100, 200, 400, 800, 1000, 1000}) {
      int millis = backoff.nextMillis();
      assertTrue(millis >= full / 2 && millis <= full, full + " gave " + millis);
    }
    backoff.reset();
    assertTrue(backoff.nextMillis() <= 100);
  }

  @Test
  @Tag("EPOCH-6")
  void aPeerThatKeepsReconnectingDoesNotPostponeDiscovery() {
    GrowthDetector connected = new GrowthDetector(5 * SECOND, 0);
    assertFalse(connected.isGrowing(0, 0));
    assertTrue(connected.isGrowing(1, SECOND));
    assertTrue(connected.isGrowing(0, 5 * SECOND));
    assertFalse(connected.isGrowing(1, 6 * SECOND));
    assertTrue(connected.isGrowing(2, 7 * SECOND));
  }

  @Test
  void anOverdrawnTokenBucketReturnsTheTimeToWait() {
    TokenBucket rate = new TokenBucket(100, 50, 0);
    assertEquals(0, rate.reserveNanos(50, 0));
    assertEquals(SECOND / 2, rate.reserveNanos(50, 0));
    assertFalse(rate.tryAcquire(1, SECOND / 2));
    assertEquals(0, rate.reserveNanos(0, SECOND / 2));
  }

  @ParameterizedTest
  @CsvSource({"100, 50, 500", "3, 10, 11"})
  void aTokenBucketsDebtIsRepaidAfterTheTimeToWait(int perSecond, int burst, int tokens) {
    TokenBucket rate = new TokenBucket(perSecond, burst, 0);
    long repaid = rate.reserveNanos(tokens, 0);
    assertEquals(0, rate.reserveNanos(0, repaid));
    assertFalse(rate.tryAcquire(1, repaid));
  }

  @Test
  void anOverdrawnTokenBucketRefillsToItsBurstAfterALongPause() {
    TokenBucket rate = new TokenBucket(1_000_000, 50, 0);
    assertTrue(rate.reserveNanos(500, 0) > 0);
    long later = TimeUnit.DAYS.toNanos(365);
    assertTrue(rate.tryAcquire(50, later));
    assertFalse(rate.tryAcquire(1, later));
  }

  /**
   * Simulates one operator with 200 validators, each of which could send 2000 messages per second
   * on its own.
   */
  @Test
  @Tag("G-4")
  void manyPeersTogetherAreLimitedToTheRateOfAFew() {
    NetLimits.Inbound limits = NetLimits.defaults().inbound();
    GlobalRateLimit limiter =
        new GlobalRateLimit(limits, GlobalRateLimit.PEERS_AT_ONCE, () -> 201, 0);
    long[] throttledUntil = new long[201];
    int seconds = 60;
    long received = 0;
    for (long now = 0; now < seconds * SECOND; now += 10 * MILLI) {
      for (int byzantine = 0; byzantine < 200; byzantine++) {
        if (now >= throttledUntil[byzantine]) {
          throttledUntil[byzantine] = now + limiter.reserveNanos(100, now);
          received += 100;
        }
      }
      if (now % SECOND == 0) {
        assertTrue(now >= throttledUntil[200], "an honest peer may send ten messages per second");
        throttledUntil[200] = now + limiter.reserveNanos(10, now);
      }
    }
    long few =
        GlobalRateLimit.PEERS_AT_ONCE * (limits.burst() + (long) seconds * limits.perSecond());
    assertTrue(received <= few + 200 * 100, "received " + received);
    assertTrue(received > few / 2, "received " + received);
  }

  @Test
  void bansDoubleEachTimeAndEventuallyReset() {
    Penalty penalty = new Penalty(new NetLimits.Retry(1, 1, 1, 100, 300), 0);
    assertEquals(0, penalty.remainingNanos(0));
    assertTrue(penalty.onFault(PeerFault.BAD_FRAME, 0));
    assertEquals(100 * MILLI, penalty.remainingNanos(0));
    assertFalse(penalty.onFault(PeerFault.BAD_FRAME, 0), "the peer is already banned");
    assertEquals(0, penalty.remainingNanos(200 * MILLI));
    assertTrue(penalty.onFault(PeerFault.BAD_FRAME, 200 * MILLI));
    assertEquals(200 * MILLI, penalty.remainingNanos(200 * MILLI));
    assertTrue(penalty.onFault(PeerFault.BAD_FRAME, 400 * MILLI));
    assertEquals(300 * MILLI, penalty.remainingNanos(400 * MILLI));
    assertTrue(penalty.onFault(PeerFault.BAD_FRAME, 400 * MILLI + 601 * MILLI));
    assertEquals(100 * MILLI, penalty.remainingNanos(1001 * MILLI));
  }

  @Test
  void faultsWithinTheAllowanceCauseNoBan() {
    Penalty penalty = new Penalty(new NetLimits.Retry(1, 1, 1, 100, 300), 0);
    for (int i = 0; i < Penalty.FAULTS_MAX / Penalty.MISBEHAVIOUR_PENALTY; i++) {
      assertFalse(penalty.onFault(PeerFault.BAD_SIGNATURE, 0));
    }
    assertTrue(penalty.onFault(PeerFault.OUTSIDE_WINDOW, 0));
  }

  @Test
  void aSubjectIsLoggedAtOnceAndThenThrottled() {
    LogThrottle<String> limiter = new LogThrottle<>();
    assertEquals(1, limiter.recordEvent("a", 5));
    for (int i = 0; i < 1000; i++) {
      assertEquals(0, limiter.recordEvent("a", 6 + i));
    }
    assertEquals(1, limiter.recordEvent("b", 6));
    assertEquals(1001, limiter.recordEvent("a", 5 + LogThrottle.PAUSE_MILLIS));
  }

  @Test
  void aContinuousEventIsLoggedOnceAnHour() {
    LogThrottle<String> limiter = new LogThrottle<>();
    int lines = 0;
    for (long millis = 0; millis < 86_400_000; millis += 1_000) {
      lines += limiter.recordEvent("a", millis) > 0 ? 1 : 0;
    }
    assertTrue(lines <= 24 + 6, lines + " lines");
    assertTrue(limiter.recordEvent("a", 2 * 86_400_000) > 0);
    assertEquals(1, limiter.recordEvent("a", 2 * 86_400_000 + LogThrottle.PAUSE_MILLIS));
  }

  @Test
  void pressureIsRelievedAtHalfTheLimitAndNoFrameIsReleasedTwice() {
    AtomicInteger relieved = new AtomicInteger();
    InboundPressure pressure =
        new InboundPressure(100, new ReceiveBudget(1_000, () -> 1), relieved::incrementAndGet);
    Runnable first = pressure.add(60, 0);
    assertFalse(pressure.isHigh(0));
    Runnable second = pressure.add(60, 0);
    assertTrue(pressure.isHigh(0));
    first.run();
    first.run();
    assertFalse(pressure.isHigh(0));
    assertFalse(pressure.isRelieved(0));
    assertEquals(0, relieved.get());
    second.run();
    assertTrue(pressure.isRelieved(0));
    assertEquals(1, relieved.get());
  }

  @Test
  void allPeersTogetherStayWithinTheTotal() {
    NetLimits limits = NetLimits.defaults();
    for (int peers : new int[] {1, 3, 8, 16}) {
      assertTrue((long) limits.outboundBytes(peers) * peers <= limits.outbound().totalBytesMax());
      assertTrue((long) limits.inboundBytes(peers) * peers <= limits.inbound().totalBytesMax());
    }
    assertEquals(limits.wire().frameBytesMax(), limits.outboundBytes(10_000));
  }

  @Test
  void limitsThatContradictEachOtherAreRefused() {
    NetLimits good = NetLimits.defaults();
    assertThrows(
        IllegalArgumentException.class, () -> new NetLimits.Deadlines(1, 1, 1, 1, 100, 150, 50));
    assertThrows(IllegalArgumentException.class, () -> new NetLimits.Admission(1, 0));
    assertThrows(
        IllegalArgumentException.class,
        () ->
            new NetLimits(
                WireLimits.defaults(),
                good.deadlines(),
                good.admission(),
                new NetLimits.Outbound(1 << 20, 1 << 20, 10, 1 << 10, 1 << 10),
                good.inbound(),
                good.retry()));
  }
}
