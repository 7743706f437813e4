package dev.mallard.chain.internal;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The waiting payouts that a connector has read, within a bound. Not thread-safe. */
public final class KnownPayouts {
  /** The most payouts that one poll reads for the first time. */
  public static final int READS_MAX = 128;

  /** Any sender can create payouts, so their number in memory needs a bound. */
  static final int PAYOUTS_MAX = 4_096;

  /** The most known payouts that one poll reads again, to learn whether they still wait. */
  private static final int REREADS_MAX = 16;

  /** The payouts, beginning with the one that was read longest ago. */
  private final Map<BigInteger, DelayedPayout> payouts = new LinkedHashMap<>();

  private boolean hasDropped;

  /**
   * Records a payout. At the bound, it drops the smallest payout of the token that has the most, so
   * that dust displaces only dust.
   */
  public void put(DelayedPayout payout) {
    payouts.remove(payout.key());
    payouts.put(payout.key(), payout);
    if (payouts.size() > PAYOUTS_MAX) {
      List<DelayedPayout> most =
          Collections.max(
              payouts.values().stream()
                  .collect(Collectors.groupingBy(DelayedPayout::token))
                  .values(),
              Comparator.comparingInt(List::size));
      payouts.remove(Collections.min(most, Comparator.comparing(DelayedPayout::amount)).key());
      hasDropped = true;
    }
  }

  public boolean contains(BigInteger key) {
    return payouts.containsKey(key);
  }

  public void remove(BigInteger key) {
    payouts.remove(key);
  }

  /** Returns true once after payouts were dropped and there is capacity to read them again. */
  public boolean tryRestart() {
    boolean isDue = hasDropped && payouts.size() <= PAYOUTS_MAX / 2;
    hasDropped &= !isDue;
    return isDue;
  }

  /**
   * Returns the keys of the due payouts that were read longest ago. A change of a route's verifier
   * can alter any of its payouts.
   */
  public List<BigInteger> toReread(BlockHead latest) {
    return payouts.values().stream()
        .filter(payout ->
            payout.route().isPresent()
                || payout.readyAt().getEpochSecond() <= latest.timestampSeconds())
        .limit(REREADS_MAX)
        .map(DelayedPayout::key)
        .toList();
  }

  public List<DelayedPayout> all() {
    return List.copyOf(payouts.values());
  }

  /** Returns the remote chains that have a payout. */
  public List<RsmId> remotes() {
    return payouts.values().stream().map(DelayedPayout::remote).distinct().toList();
  }
}
