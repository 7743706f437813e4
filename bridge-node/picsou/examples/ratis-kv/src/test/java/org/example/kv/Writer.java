package org.example.kv;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Writes to one cluster in the background, and records the acknowledged writes. */
final class Writer implements AutoCloseable {
  private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
  private final CountDownLatch stop = new CountDownLatch(1);
  private final FutureTask<Void> task;
  private volatile long lastIndex;

  Writer(Network network, long clusterId) {
    task = new FutureTask<>(() -> write(network, clusterId));
    Thread.ofPlatform().daemon().start(task);
  }

  private Void write(Network network, long clusterId) throws IOException, InterruptedException {
    try (Client client = new Client(network, clusterId)) {
      for (int count = 0; !stop.await(300, TimeUnit.MILLISECONDS); count++) {
        // A new key shows a lost write, and an overwritten key shows a reordered one.
        String key = count % 3 == 2 ? "key" + (count - 1) : "key" + count;
        String value = "value " + count;
        lastIndex = client.commit(new Command.Put(key, value));
        acknowledged.put(clusterId + "/" + key, value);
      }
    }
    return null;
  }

  /** Returns the index of the last acknowledged write. */
  long lastIndex() {
    if (task.isDone()) {
      throw new AssertionError("the writer has failed", task.exceptionNow());
    }
    return lastIndex;
  }

  /** Completes the write in flight, and returns the state that the writes must have left. */
  Map<String, String> finish() throws Exception {
    stop.countDown();
    task.get();
    return acknowledged;
  }

  @Override
  public void close() {
    task.cancel(true);
  }
}
