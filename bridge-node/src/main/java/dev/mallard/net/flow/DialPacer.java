package dev.mallard.net.flow;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Starts outbound connections one at a time, at a rate that the machine can sustain. If a busy
 * machine starts many handshakes together, they time out, and their retries keep it busy. Load is
 * measured by how late a local timer fires, so unreachable or slow peers delay no other dial.
 * Thread-safe.
 */
public final class DialPacer {
  static final long PAUSE_MILLIS_MAX = 2_000;

  /** The timer delay that is normal on an idle machine, and is not counted as load. */
  private static final long IDLE_DELAY_MILLIS = 2;

  /**
   * Scales the pause between dials: it is the time by which the last timer fired late, less {@link
   * #IDLE_DELAY_MILLIS}, multiplied by the number of peers and divided by this constant.
   */
  private static final int PEERS_PER_DELAY = 10;

  /** Schedules a task to run after a delay in milliseconds. */
  public interface Timer {
    void after(long millis, Runnable task);
  }

  private final Timer timer;
  private final LongSupplier nanoClock;
  private final IntSupplier peers;

  /** The queued dials: at most one for each peer and one for each discovery address. */
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  private boolean isPausing;

  public DialPacer(Timer timer, LongSupplier nanoClock, IntSupplier peers) {
    this.timer = timer;
    this.nanoClock = nanoClock;
    this.peers = peers;
  }

  /** Runs the dial now, or queues it until its turn. The dial must not block. */
  public synchronized void submit(Runnable dial) {
    waiting.add(dial);
    if (!isPausing) {
      next(0);
    }
  }

  private synchronized void next(long lateMillis) {
    Runnable dial = waiting.poll();
    isPausing = dial != null;
    if (dial != null) {
      long wanted = (lateMillis - IDLE_DELAY_MILLIS) * peers.getAsInt() / PEERS_PER_DELAY;
      long pause = Math.clamp(wanted, 1, PAUSE_MILLIS_MAX);
      long dueNanos = nanoClock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(pause);
      timer.after(
          pause, () -> next(TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - dueNanos)));
      dial.run();
    }
  }

  /** Drops all queued dials. */
  public synchronized void clear() {
    waiting.clear();
  }
}
