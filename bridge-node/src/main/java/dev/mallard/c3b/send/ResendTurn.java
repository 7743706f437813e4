package dev.mallard.c3b.send;

import dev.mallard.c3b.schedule.SendPair;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when one sender may resend one bundle if acks go to collectors ([LOSS-3]). No sender then
 * observes every round, so the positions in the bundle's resend order come due by time: groups of
 * 1, 2, 4 and 8 positions a third of the timeout apart, then 8 per timeout. After the last position
 * the order repeats one position at a time, with exponential back-off.
 */
public final class ResendTurn {
  private static final int STEPS_A_TIMEOUT = 3;
  private static final int PAIRS_AT_ONCE = 8;
  private static final int QUICK_PLACES = 2 * PAIRS_AT_ONCE - 1;
  private static final int DOUBLINGS_MAX = 20;
  private static final long QUEUE_UNIT_BYTES = 256 << 10;
  private static final long QUEUE_UNIT_MILLIS = 125;
  private static final long NO_PLACE = Long.MAX_VALUE;

  private final List<SendPair> walk;
  private final int self;
  private final long timeoutMillis;
  private final long timeoutMillisMax;

  /** The time at which position 1 of the resend order, the first resend, is due. */
  private long startAt;

  /** This sender's next position in the resend order. Positions beyond the end wrap around. */
  private long place;

  private boolean isPostponed;

  /**
   * Creates the resend schedule of an overdue bundle.
   *
   * @param walk the bundle's pairs in resend order
   * @param overdueAt the time at which the bundle's first timeout expired
   */
  public ResendTurn(
      List<SendPair> walk, int self, long overdueAt, long timeoutMillis, long timeoutMillisMax) {
    this.walk = walk;
    this.self = self;
    this.startAt = overdueAt;
    this.timeoutMillis = timeoutMillis;
    this.timeoutMillisMax = timeoutMillisMax;
    this.place = ownPlaceAfter(0);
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
    return place != NO_PLACE && now >= dueAt();
  }

  /**
   * Returns the pairs by which this sender should resend now, and advances past them. Called when
   * enough stake complains. A turn that was missed by a long time, as after a partition, is
   * rescheduled first; otherwise all senders would resend all bundles at once.
   */
  public List<SendPair> take(long now) {
    if (isDue(now) && !isPostponed && now - dueAt() > STEPS_A_TIMEOUT * timeoutMillis) {
      isPostponed = true;
      startAt = now - (place < walk.size() ? 0 : lapStartMillis(place / walk.size()));
    }
    List<SendPair> due = new ArrayList<>();
    while (isDue(now) && due.size() < Math.min(PAIRS_AT_ONCE, walk.size())) {
      due.add(pairAt(place));
      place = ownPlaceAfter(place);
      isPostponed = false;
    }
    return due;
  }

  private long dueAt() {
    long lap = place / walk.size();
    return startAt
        + (lap == 0
            ? delayMillis(place, timeoutMillis)
            : lapStartMillis(lap) + (place % walk.size() + 1) * paceMillis(lap));
  }

  /**
   * Returns how long after position 1 the given position is due, in the first pass through the
   * resend order.
   */
  private static long delayMillis(long place, long timeoutMillis) {
    if (place <= QUICK_PLACES) {
      int step = Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(place, 1));
      return step * timeoutMillis / STEPS_A_TIMEOUT;
    }
    return (1 + Math.ceilDiv(place - QUICK_PLACES, PAIRS_AT_ONCE)) * timeoutMillis;
  }

  private long lapStartMillis(long lap) {
    long millis = delayMillis(walk.size() - 1L, timeoutMillis);
    for (long before = 1; before < lap; before++) {
      millis += walk.size() * paceMillis(before);
    }
    return millis;
  }

  private long paceMillis(long lap) {
    return Math.min(timeoutMillis << Math.min(lap - 1, DOUBLINGS_MAX), timeoutMillisMax);
  }

  private long ownPlaceAfter(long last) {
    for (long next = last + 1; next <= last + walk.size(); next++) {
      if (pairAt(next).sender() == self) {
        return next;
      }
    }
    return NO_PLACE;
  }

  private SendPair pairAt(long any) {
    return walk.get((int) (any % walk.size()));
  }
}
