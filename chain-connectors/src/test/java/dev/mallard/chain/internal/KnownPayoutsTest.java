package dev.mallard.chain.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.DelayedPayout;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests the bound on the payouts that a connector remembers. */
final class KnownPayoutsTest {
  private static DelayedPayout payout(long key, long token, long amount) {
    return new DelayedPayout(
        BigInteger.valueOf(key),
        "",
        new RsmId(2),
        new RsmId(token).asAddress(),
        BigInteger.valueOf(amount),
        BigInteger.ZERO,
        Instant.EPOCH,
        0);
  }

  @Test
  void aFloodDisplacesOnlyItsTokensSmallestPayoutsWhichAreReadAgainLater() {
    KnownPayouts known = new KnownPayouts();
    List<DelayedPayout> kept = List.of(payout(-1, 1, 1), payout(-2, 2, 1_000));
    kept.forEach(known::put);
    LongStream.range(0, KnownPayouts.PAYOUTS_MAX + 10).forEach(key -> known.put(payout(key, 2, 5)));
    assertEquals(KnownPayouts.PAYOUTS_MAX, known.all().size());
    assertTrue(known.all().containsAll(kept));
    assertFalse(known.tryRestart());
    known.all().forEach(payout -> known.remove(payout.key()));
    assertTrue(known.tryRestart());
    assertFalse(known.tryRestart());
  }
}
