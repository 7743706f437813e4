package dev.mallard.testnet.sim.time;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;

/**
 * A resource in virtual time that several flows share in round-robin order, as TCP connections
 * share a network interface. The jobs of one flow finish in order.
 */
public final class FairQueue {
  private static final long SLICE_MICROS = 10_000;

  private static final class Job {
    private final Runnable done;
    private long micros;

    Job(long micros, Runnable done) {
      this.micros = micros;
      this.done = done;
    }
  }

  private final Timeline time;
  private final LinkedHashMap<Integer, Queue<Job>> flows = new LinkedHashMap<>();
  private long busyUntilMicros;
  private boolean isBusy;

  public FairQueue(Timeline time) {
    this.time = time;
  }

  /** Runs {@code done} once the resource has spent {@code micros} on this job. */
  public void add(int flow, long micros, Runnable done) {
    flows.computeIfAbsent(flow, _ -> new ArrayDeque<>()).add(new Job(micros, done));
    if (!isBusy) {
      busyUntilMicros = Math.max(busyUntilMicros, 1_000 * time.now());
      serve();
    }
  }

  /** Finishes all jobs at once. */
  public void flush() {
    while (!flows.isEmpty()) {
      flows.pollFirstEntry().getValue().forEach(job -> job.done.run());
    }
  }

  private void serve() {
    while (!flows.isEmpty() && busyUntilMicros / 1_000 <= time.now()) {
      Map.Entry<Integer, Queue<Job>> flow = flows.pollFirstEntry();
      Queue<Job> jobs = flow.getValue();
      long left = SLICE_MICROS;
      while (!jobs.isEmpty() && jobs.element().micros <= left) {
        left -= jobs.element().micros;
        jobs.remove().done.run();
      }
      if (!jobs.isEmpty()) {
        jobs.element().micros -= left;
        left = 0;
        flows.put(flow.getKey(), jobs);
      }
      busyUntilMicros += SLICE_MICROS - left;
    }
    isBusy = !flows.isEmpty();
    if (isBusy) {
      time.after(busyUntilMicros / 1_000 - time.now(), this::serve);
    }
  }
}
