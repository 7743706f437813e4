package dev.mallard.picsou.internal.replica;

import dev.mallard.picsou.internal.replica.port.Workers;
import java.util.ArrayDeque;

/** Workers that run only when the test asks, with a queue capacity that the test sets. */
public final class ManualWorkers implements Workers {
  private final ArrayDeque<Work> queue = new ArrayDeque<>();
  public int capacity = Integer.MAX_VALUE;

  private record Work(Runnable work, Runnable failed) {}

  @Override
  public boolean offer(Runnable work, Runnable failed) {
    if (queue.size() >= capacity) {
      return false;
    }
    post(work, failed);
    return true;
  }

  @Override
  public void post(Runnable work, Runnable failed) {
    queue.add(new Work(work, failed));
  }

  public int waiting() {
    return queue.size();
  }

  /** Runs all queued tasks. As in a node, a task that throws runs its failure callback. */
  public void runPending() {
    for (Work next = queue.poll(); next != null; next = queue.poll()) {
      try {
        next.work().run();
      } catch (RuntimeException | Error error) {
        next.failed().run();
      }
    }
  }
}
