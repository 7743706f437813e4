package dev.mallard.replica;

import dev.mallard.c3b.Effect;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Hands a stream's bundles to the workers a few at a time, lowest number first. So a backlog is
 * acknowledged in order, and other streams' work does not wait behind it. The receiver's window
 * bounds what waits ([G-4]). On the stream's loop.
 */
final class VerificationQueue {
  /** Enough that no worker waits for the loop. */
  static final int RUNNING_MAX = 16;

  private final Consumer<Effect.VerifyBundle> start;
  private final Queue<Effect.VerifyBundle> waiting =
      new PriorityQueue<>(Comparator.comparingLong(one -> one.bundle().header().sequence()));
  private int running;

  /** Each call of {@code start} must be followed by one of {@link #onDone}. */
  VerificationQueue(Consumer<Effect.VerifyBundle> start) {
    this.start = start;
  }

  void add(Effect.VerifyBundle bundle) {
    waiting.add(bundle);
    startNext();
  }

  void onDone() {
    running--;
    startNext();
  }

  private void startNext() {
    if (running < RUNNING_MAX && !waiting.isEmpty()) {
      running++;
      start.accept(waiting.remove());
    }
  }
}
