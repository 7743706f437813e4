package dev.mallard.testnet.sim.time;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/**
 * The simulator's virtual clock and event queue. Events run in order of time, and in order of
 * scheduling at equal times.
 *
 * <p>Almost all events are due soon, so they go into a ring with one bucket per millisecond. Only
 * later events need a priority queue.
 */
public final class Timeline {
  /**
   * Events with a delay below this many milliseconds go into a ring buffer with one bucket per
   * millisecond. The value must be a power of two.
   */
  private static final int NEAR_MILLIS = 1024;

  private record ScheduledEvent(long at, long order, Runnable event)
      implements Comparable<ScheduledEvent> {
    @Override
    public int compareTo(ScheduledEvent that) {
      int byTime = Long.compare(at, that.at);
      return byTime != 0 ? byTime : Long.compare(order, that.order);
    }
  }

  private final List<ArrayDeque<Runnable>> near = new ArrayList<>(NEAR_MILLIS);
  private final PriorityQueue<ScheduledEvent> far = new PriorityQueue<>();
  private int nearCount;
  private long now;
  private long order;

  public Timeline() {
    for (int i = 0; i < NEAR_MILLIS; i++) {
      near.add(new ArrayDeque<>(1));
    }
  }

  /** Returns the milliseconds since the start of the run. */
  public long now() {
    return now;
  }

  /** Schedules an event after a delay, which must not be negative. */
  public void after(long delayMillis, Runnable event) {
    if (delayMillis < 0) {
      throw new IllegalArgumentException("an event " + -delayMillis + " ms ago");
    }
    if (delayMillis < NEAR_MILLIS) {
      nearAt(now + delayMillis).add(event);
      nearCount++;
    } else {
      far.add(new ScheduledEvent(now + delayMillis, order++, event));
    }
  }

  /**
   * Runs the next event that is due by {@code untilMillis} and returns true. If there is none,
   * moves the clock to that time and returns false.
   */
  public boolean advance(long untilMillis) {
    ScheduledEvent first = far.peek();
    long farAt = first == null ? Long.MAX_VALUE : first.at();
    long next = nearCount == 0 ? farAt : Math.min(farAt, firstNear(Math.min(farAt, untilMillis)));
    if (next > untilMillis) {
      now = Math.max(now, untilMillis);
      return false;
    }
    now = next;
    if (farAt == next) {
      // If events in the priority queue and in the ring buffer are due at the same time, the one
      // in the priority queue had the longer delay. It was thus scheduled first, and runs first.
      far.remove().event().run();
    } else {
      nearCount--;
      nearAt(next).remove().run();
    }
    return true;
  }

  /**
   * Returns the time of the first event in the ring buffer {@code near}, or a time after {@code
   * last} if none is due by then.
   */
  private long firstNear(long last) {
    long at = now;
    while (at <= last && nearAt(at).isEmpty()) {
      at++;
    }
    return at;
  }

  private ArrayDeque<Runnable> nearAt(long at) {
    return near.get((int) at & (NEAR_MILLIS - 1));
  }
}
