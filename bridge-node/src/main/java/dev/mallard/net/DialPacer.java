package dev.mallard.net;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Starts dials one by one, as fast as this machine keeps up. Started together on a busy machine,
 * handshakes time out, and their retries keep it busy. The signal is how late a local timer fires,
 * so unreachable or slow peers delay no other dial. Any thread.
 */
final class DialPacer {
  static final long PAUSE_MILLIS_MAX = 2_000;

  /** Timers of an idle machine are no later. */
  private static final long PUNCTUAL_MILLIS = 2;

  /** With so many peers, the pause equals the timer's delay. */
  private static final int PEERS_PER_DELAY = 10;

  /** Runs a task after some milliseconds. */
  interface Timer {
    void after(long millis, Runnable task);
  }

  private final Timer timer;
  private final LongSupplier nanoClock;
  private final IntSupplier peers;

  /** Each peer and each address to visit has at most one. */
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  private boolean isPausing;

  DialPacer(Timer timer, LongSupplier nanoClock, IntSupplier peers) {
    this.timer = timer;
    this.nanoClock = nanoClock;
    this.peers = peers;
  }

  /** Runs a dial in its turn; it must return at once. */
  synchronized void submit(Runnable dial) {
    waiting.add(dial);
    if (!isPausing) {
      next(0);
    }
  }

  private synchronized void next(long lateMillis) {
    Runnable dial = waiting.poll();
    isPausing = dial != null;
    if (dial != null) {
      long wanted = (lateMillis - PUNCTUAL_MILLIS) * peers.getAsInt() / PEERS_PER_DELAY;
      long pause = Math.clamp(wanted, 1, PAUSE_MILLIS_MAX);
      long dueNanos = nanoClock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(pause);
      timer.after(
          pause, () -> next(TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - dueNanos)));
      dial.run();
    }
  }

  /** Drops the dials that wait. */
  synchronized void clear() {
    waiting.clear();
  }
}
