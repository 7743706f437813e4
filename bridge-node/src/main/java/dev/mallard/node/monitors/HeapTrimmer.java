package dev.mallard.node.monitors;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Requests garbage collections to keep the heap close to the size of the live data. The serial
 * collector lets its old generation grow to the maximum before collecting it, so garbage alone
 * would make a node use all of {@code -Xmx}.
 */
public final class HeapTrimmer {
  /**
   * The system property that enables trimming. It is set in {@code node.jvm}, the JVM options of a
   * standalone node. It is off by default, so that a node embedded in another program does not
   * force garbage collections on that program.
   */
  static final String PROPERTY = "mallard.heap.trim";

  /** The heap size up to which no collection is requested. */
  static final long SMALL_BYTES = 80L << 20;

  /**
   * The interval at which a heap above {@link #SMALL_BYTES} is collected even if it has not grown,
   * so that it shrinks after load has ended.
   */
  static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** The minimum time between collections, as a multiple of the last collection's duration. */
  static final int COOLDOWN_FACTOR = 25;

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final int GROWTH_DIVISOR = 4;
  private static final AtomicBoolean IS_STARTED = new AtomicBoolean();

  private final LongSupplier heapBytes;
  private final LongSupplier nanoClock;
  private final Runnable collect;
  private long trimmedBytes;
  private long trimmedNanos;
  private long cooldownNanos;

  HeapTrimmer(LongSupplier heapBytes, LongSupplier nanoClock, Runnable collect) {
    this.heapBytes = heapBytes;
    this.nanoClock = nanoClock;
    this.collect = collect;
    this.trimmedNanos = nanoClock.getAsLong();
  }

  /** Starts the JVM's single trimmer, if {@link #PROPERTY} enables it. */
  public static void startIfEnabled() {
    if (Boolean.getBoolean(PROPERTY) && IS_STARTED.compareAndSet(false, true)) {
      Runtime jvm = Runtime.getRuntime();
      HeapTrimmer trimmer = new HeapTrimmer(jvm::totalMemory, System::nanoTime, jvm::gc);
      new MonitorScheduler().startWithInterval("heap-trimmer", POLL, trimmer::trimIfDue);
    }
  }

  /**
   * Requests a garbage collection if the heap has grown by a quarter since the last request, or if
   * {@link #PERIOD_NANOS} has passed. Does nothing if the heap is at most {@link #SMALL_BYTES}, or
   * if the last collection was too recent ({@link #COOLDOWN_FACTOR}).
   */
  void trimIfDue() {
    long bytes = heapBytes.getAsLong();
    long began = nanoClock.getAsLong();
    long since = began - trimmedNanos;
    boolean isDue = bytes > trimmedBytes + trimmedBytes / GROWTH_DIVISOR || since >= PERIOD_NANOS;
    if (bytes > SMALL_BYTES && isDue && since >= cooldownNanos) {
      collect.run();
      trimmedBytes = heapBytes.getAsLong();
      trimmedNanos = nanoClock.getAsLong();
      cooldownNanos = COOLDOWN_FACTOR * (trimmedNanos - began);
    }
  }
}
