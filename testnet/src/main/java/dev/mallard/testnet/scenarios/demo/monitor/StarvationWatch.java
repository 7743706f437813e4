package dev.mallard.testnet.scenarios.demo.monitor;

import dev.mallard.testnet.scenarios.demo.evidence.Starvation;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Detects nodes that an overloaded machine starves of CPU time, from the time that Linux says each
 * thread has waited for a processor. A node that is slow for another reason, such as a lock or a
 * sleep, does not count. On other systems it detects nothing.
 */
public final class StarvationWatch implements AutoCloseable {
  /**
   * The time between samples. It equals the default of {@code c3b.loss-timeout-millis-min}, because
   * a node that is delayed for less causes no resend.
   */
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /**
   * The share of a sampling period that a thread must have waited for a processor to count as
   * starved.
   */
  private static final double WAITING_SHARE_MIN = 0.8;

  private final Map<String, Path> processes;
  private final Thread sampler =
      Thread.ofPlatform().daemon().name("starvation").unstarted(this::run);
  private Map<Path, Long> waitedNanos = Map.of();
  private Optional<Starvation> worst = Optional.empty();

  /** Takes each node's folder in {@code /proc}, by the node's name. */
  StarvationWatch(Map<String, Path> processes) {
    this.processes = Map.copyOf(processes);
  }

  /** Starts to watch processes, whose IDs are given by the nodes' names. */
  public static StarvationWatch start(Map<String, Long> pids) {
    Map<String, Path> processes = new HashMap<>();
    pids.forEach((name, pid) -> processes.put(name, Path.of("/proc", pid.toString())));
    StarvationWatch watch = new StarvationWatch(processes);
    watch.sampler.start();
    return watch;
  }

  /**
   * Returns the case so far in which a thread waited longest for a processor, or empty if no node
   * was starved.
   */
  public synchronized Optional<Starvation> worst() {
    return worst;
  }

  @Override
  public void close() {
    sampler.interrupt();
  }

  private void run() {
    long previous = System.nanoTime();
    try {
      while (true) {
        long now = System.nanoTime();
        sample(Duration.ofNanos(now - previous));
        previous = now;
        Thread.sleep(PERIOD);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Measures how long each thread has waited for a processor since the previous sample, which was
   * taken {@code period} ago.
   */
  synchronized void sample(Duration period) {
    Map<Path, Long> current = new HashMap<>();
    processes.forEach((node, process) ->
        readThreads(process)
            .forEach((thread, nanos) -> {
              current.put(thread, nanos);
              // Linux counts a wait only when it ends, so the wait may have begun before this
              // period. It is therefore capped at the period's length.
              long waited =
                  Math.min(nanos - waitedNanos.getOrDefault(thread, nanos), period.toNanos());
              note(new Starvation(node, Duration.ofNanos(waited), period));
            }));
    waitedNanos = current;
  }

  private void note(Starvation candidate) {
    Duration waited = candidate.waited();
    if (waited.compareTo(worst.map(Starvation::waited).orElse(Duration.ZERO)) > 0
        && waited.toNanos() >= WAITING_SHARE_MIN * candidate.period().toNanos()) {
      worst = Optional.of(candidate);
    }
  }

  private static Map<Path, Long> readThreads(Path process) {
    Map<Path, Long> waits = new HashMap<>();
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
      for (Path thread : threads) {
        readWait(thread).ifPresent(nanos -> waits.put(thread, nanos));
      }
      return Collections.unmodifiableMap(waits);
    } catch (IOException | DirectoryIteratorException ended) {
      return Map.of();
    }
  }

  /**
   * Returns the nanoseconds that a thread has waited for a processor. Its {@code schedstat} file
   * holds the nanoseconds on a processor, those in a run queue, and a count.
   */
  private static Optional<Long> readWait(Path thread) {
    try {
      String[] fields = Files.readString(thread.resolve("schedstat")).split(" ", -1);
      return fields.length < 2 ? Optional.empty() : Optional.of(Long.parseLong(fields[1]));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }
}
