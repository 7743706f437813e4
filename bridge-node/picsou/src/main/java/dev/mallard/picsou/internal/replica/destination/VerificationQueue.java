package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.picsou.internal.c3b.Effect;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Passes a stream's received bundles to the workers for verification, a few at a time, lowest
 * number first. A backlog is therefore acknowledged in order, and other streams' work does not wait
 * behind it. The queue is bounded because the replica accepts only a limited range of bundle
 * numbers ([G-4]). Confined to the stream's event loop.
 */
final class VerificationQueue {
  /**
   * The maximum number of bundles handed to the workers at once. It is high enough to keep them
   * busy until the event loop hands over more.
   */
  static final int RUNNING_MAX = 16;

  private final Consumer<Effect.VerifyBundle> start;
  private final Queue<Effect.VerifyBundle> waiting =
      new PriorityQueue<>(Comparator.comparingLong(verify -> verify.bundle().header().sequence()));
  private int running;

  /**
   * Creates a queue that starts verifications with {@code start}. Each call of {@code start} must
   * be followed by one call of {@link #onDone}.
   */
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
