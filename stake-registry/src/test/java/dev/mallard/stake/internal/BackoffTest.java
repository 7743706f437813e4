package dev.mallard.stake.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

final class BackoffTest {
  @Property
  void aDelayEqualsTheExactProductUpToTheMaximum(
      @ForAll @LongRange(max = Long.MAX_VALUE) long first,
      @ForAll @IntRange(max = 200) int doublings,
      @ForAll @LongRange(max = Long.MAX_VALUE) long max) {
    BigInteger exact = BigInteger.valueOf(first).shiftLeft(doublings).min(BigInteger.valueOf(max));
    assertEquals(exact.longValueExact(), Backoff.delay(first, doublings, max));
  }

  @Test
  void negativeDoublingsCountAsNone() {
    assertEquals(250, Backoff.delay(250, -1, 1000));
  }

  @Test
  void theNextDelayStaysWithinItsBounds() {
    assertEquals(5, Backoff.next(0, 5, 60));
    assertEquals(10, Backoff.next(5, 5, 60));
    assertEquals(60, Backoff.next(40, 5, 60));
    assertEquals(Integer.MAX_VALUE, Backoff.next(Integer.MAX_VALUE - 1, Integer.MAX_VALUE));
  }
}
