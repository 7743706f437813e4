package dev.mallard.c3b.send;

import dev.mallard.c3b.schedule.SendPair;
import java.util.ArrayList;
import java.util.List;

/**
 * When one sender may resend one bundle where acks go to collectors ([LOSS-3]). No sender then sees
 * every round, so places of the walk come due by time: 1, 2, 4 and 8 of them a third of the timeout
 * apart, then 8 for each timeout. After the walk's end they come one by one, ever more slowly.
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

  /** When place 1 is due. */
  private long startAt;

  /** This sender's next one; places beyond the walk's end repeat it. */
  private long place;

  private boolean isPostponed;

  /**
   * For a bundle that is overdue.
   *
   * @param overdueAt when its first timeout ended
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
   * What a timeout must allow for bytes that are queued or broadcast, at 2 MiB/s. Each resend is
   * broadcast too, so on a slow link several early ones would delay everything further.
   */
  public static long transferMillis(long bytes) {
    return bytes / QUEUE_UNIT_BYTES * QUEUE_UNIT_MILLIS;
  }

  /** Whether a place of this sender has come due, so that it needs fresh acks. */
  public boolean isDue(long now) {
    return place != NO_PLACE && now >= dueAt();
  }

  /**
   * Enough stake complains: the pairs to send by now. A turn that is long past, as after a
   * partition, is first postponed. Otherwise all senders would resend everything at once.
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

  /** How long after place 1 a place of the first lap is due. */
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
