package dev.mallard.c3b.send;

import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.stake.internal.Backoff;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when one sender may resend one bundle if acks go to collectors ([LOSS-3]). No sender then
 * observes every round, so the positions in the bundle's resend order come due by time: groups of
 * 1, 2, 4 and 8 positions a third of the timeout apart, then 8 per timeout. After the last position
 * the order repeats one position at a time, with exponential back-off.
 */
public final class ResendTurn {
  private static final int STEPS_PER_TIMEOUT = 3;
  private static final int PAIRS_AT_ONCE = 8;
  private static final int QUICK_POSITIONS = 2 * PAIRS_AT_ONCE - 1;
  private static final int DOUBLINGS_MAX = 20;
  private static final long QUEUE_UNIT_BYTES = 256 << 10;
  private static final long QUEUE_UNIT_MILLIS = 125;
  private static final long NO_POSITION = Long.MAX_VALUE;

  private final List<SendPair> resendOrder;
  private final int self;
  private final long timeoutMillis;
  private final long timeoutMillisMax;

  /** The time at which position 1 of the resend order, the first resend, is due. */
  private long startAt;

  /** This sender's next position in the resend order. Positions beyond the end wrap around. */
  private long position;

  private boolean isPostponed;

  /**
   * Creates the resend schedule of an overdue bundle.
   *
   * @param resendOrder the bundle's pairs in resend order
   * @param overdueAt the time at which the bundle's first timeout expired
   */
  public ResendTurn(
      List<SendPair> resendOrder,
      int self,
      long overdueAt,
      long timeoutMillis,
      long timeoutMillisMax) {
    this.resendOrder = resendOrder;
    this.self = self;
    this.startAt = overdueAt;
    this.timeoutMillis = timeoutMillis;
    this.timeoutMillisMax = timeoutMillisMax;
    this.position = ownPositionAfter(0);
  }

  /**
   * Returns the time that a timeout must allow for transferring queued or broadcast bytes at 2
   * MiB/s. Each resend is also broadcast, so on a slow link premature resends would add to the
   * delay.
   */
  public static long transferMillis(long bytes) {
    return bytes / QUEUE_UNIT_BYTES * QUEUE_UNIT_MILLIS;
  }

  /**
   * Returns whether one of this sender's positions has come due, so that the sender needs fresh
   * acks.
   */
  public boolean isDue(long now) {
    return position != NO_POSITION && now >= dueAt();
  }

  /**
   * Returns the pairs by which this sender should resend now, and advances past them. Called when
   * enough stake reports the bundle missing. A resend that is long overdue, as after a partition,
   * is rescheduled first; otherwise all senders would resend all bundles at once.
   */
  public List<SendPair> takeDuePairs(long now) {
    if (isDue(now) && !isPostponed && now - dueAt() > STEPS_PER_TIMEOUT * timeoutMillis) {
      isPostponed = true;
      startAt =
          now - (position < resendOrder.size() ? 0 : lapStartMillis(position / resendOrder.size()));
    }
    List<SendPair> due = new ArrayList<>();
    while (isDue(now) && due.size() < Math.min(PAIRS_AT_ONCE, resendOrder.size())) {
      due.add(pairAt(position));
      position = ownPositionAfter(position);
      isPostponed = false;
    }
    return due;
  }

  private long dueAt() {
    long lap = position / resendOrder.size();
    return startAt
        + (lap == 0
            ? delayMillis(position, timeoutMillis)
            : lapStartMillis(lap) + (position % resendOrder.size() + 1) * intervalMillis(lap));
  }

  /**
   * Returns how long after position 1 the given position is due, in the first pass through the
   * resend order.
   */
  private static long delayMillis(long position, long timeoutMillis) {
    if (position <= QUICK_POSITIONS) {
      int step = Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(position, 1));
      return step * timeoutMillis / STEPS_PER_TIMEOUT;
    }
    return (1 + Math.ceilDiv(position - QUICK_POSITIONS, PAIRS_AT_ONCE)) * timeoutMillis;
  }

  private long lapStartMillis(long lap) {
    long millis = delayMillis(resendOrder.size() - 1L, timeoutMillis);
    for (long before = 1; before < lap; before++) {
      millis += resendOrder.size() * intervalMillis(before);
    }
    return millis;
  }

  private long intervalMillis(long lap) {
    return Backoff.delay(timeoutMillis, Math.min(lap - 1, DOUBLINGS_MAX), timeoutMillisMax);
  }

  private long ownPositionAfter(long last) {
    for (long next = last + 1; next <= last + resendOrder.size(); next++) {
      if (pairAt(next).sender() == self) {
        return next;
      }
    }
    return NO_POSITION;
  }

  private SendPair pairAt(long index) {
    return resendOrder.get((int) (index % resendOrder.size()));
  }
}
