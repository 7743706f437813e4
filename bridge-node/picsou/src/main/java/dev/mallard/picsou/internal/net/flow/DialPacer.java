package dev.mallard.picsou.internal.net.flow;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Starts outbound connections one at a time, at a rate that the machine can sustain. If a busy
 * machine starts many handshakes together, they time out, and their retries keep it busy. The pause
 * between dials depends on how late a local timer fires, which measures CPU load. It does not
 * depend on how long dials take, so an unreachable or slow peer delays no other dial. Thread-safe.
 */
public final class DialPacer {
  /** The longest pause between two dials, however busy the machine is. */
  static final long PAUSE_MILLIS_MAX = 2_000;

  /**
   * How late a timer may fire on an idle machine. Only lateness beyond this value counts as CPU
   * load.
   */
  private static final long IDLE_DELAY_MILLIS = 2;

  /**
   * The divisor in the formula for the pause between dials: {@code (lateness - IDLE_DELAY_MILLIS) *
   * peers / PEERS_PER_DELAY}. The lateness is how many milliseconds late the last timer fired, a
   * measure of CPU load.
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

  /**
   * Runs the dial now, or queues it if the pause after the previous dial has not ended. The dial
   * must not block.
   */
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
