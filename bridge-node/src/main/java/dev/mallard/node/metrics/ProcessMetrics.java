package dev.mallard.node.metrics;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Writes the metrics of the JVM process: memory, CPU time, garbage collection and threads. */
final class ProcessMetrics {
  /**
   * The Linux file that lists the process's memory use in pages. Its second field is the resident
   * set size.
   */
  private static final Path STATM_FILE = Path.of("/proc/self/statm");

  private static final long PAGE_BYTES = 4_096;

  private ProcessMetrics() {}

  static void write(Samples samples) {
    long resident = residentBytes();
    if (resident > 0) {
      samples.gauge(
          "mallard_process_resident_memory_bytes", "Resident memory of the process.", resident);
    }
    samples.counter("mallard_process_cpu_seconds_total", "Processor time used.", cpuSeconds());
    Runtime runtime = Runtime.getRuntime();
    samples.gauge(
        "mallard_jvm_heap_used_bytes",
        "Java heap in use.",
        runtime.totalMemory() - runtime.freeMemory());
    samples.gauge("mallard_jvm_heap_max_bytes", "Limit of the Java heap.", runtime.maxMemory());
    samples.counter("mallard_jvm_gc_seconds_total", "Time spent collecting garbage.", gcSeconds());
    samples.gauge(
        "mallard_jvm_threads",
        "Live JVM threads.",
        ManagementFactory.getThreadMXBean().getThreadCount());
  }

  private static double cpuSeconds() {
    return ProcessHandle.current().info().totalCpuDuration().map(Duration::toMillis).orElse(0L)
        / 1e3;
  }

  private static double gcSeconds() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
            .mapToLong(GarbageCollectorMXBean::getCollectionTime)
            .filter(millis -> millis > 0)
            .sum()
        / 1e3;
  }

  private static long residentBytes() {
    try {
      String[] pages = Files.readString(STATM_FILE, StandardCharsets.US_ASCII).split(" ", -1);
      return Long.parseLong(pages[1]) * PAGE_BYTES;
    } catch (IOException | NumberFormatException notLinux) {
      return 0;
    }
  }
}
