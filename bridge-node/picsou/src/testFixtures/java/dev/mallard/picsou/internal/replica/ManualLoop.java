package dev.mallard.picsou.internal.replica;

import dev.mallard.picsou.internal.replica.port.StreamLoop;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** An event loop that a test runs manually. Time advances only when the test moves it. */
public final class ManualLoop implements StreamLoop {
  private final ArrayDeque<Runnable> queue = new ArrayDeque<>();
  public long now = 1_000;
  public @Nullable Throwable haltCause;

  /** Runs all queued tasks, including those that they queue. */
  public void runPending() {
    for (Runnable step = queue.poll(); step != null; step = queue.poll()) {
      step.run();
    }
  }

  @Override
  public void start(Handler handler) {
    runPending();
  }

  @Override
  public long nowMillis() {
    return now;
  }

  @Override
  public long wallMillis() {
    return now;
  }

  @Override
  public boolean offer(Runnable work, Runnable done) {
    post(() -> {
      work.run();
      done.run();
    });
    return haltCause == null;
  }

  @Override
  public void post(Runnable completion) {
    if (haltCause == null) {
      queue.add(completion);
    }
  }

  @Override
  public void halt(Throwable cause) {
    if (haltCause == null) {
      haltCause = cause;
      queue.clear();
    }
  }

  @Override
  public int waiting() {
    return queue.size();
  }

  @Override
  public void close() {
    queue.clear();
  }
}
