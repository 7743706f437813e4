package dev.mallard.testnet.scenarios.demo.monitor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The resource usage of a process. Memory is available only on Linux, from {@code /proc}; other
 * systems report only the CPU time.
 *
 * @param rssMiB the resident memory; −1 if unavailable
 * @param cpuSeconds the CPU time since the process started; −1 if unavailable
 */
public record ProcessUsage(long rssMiB, double cpuSeconds) {
  private static final long KIB_PER_MIB = 1024;
  private static final double MILLIS = 1000.0;

  /** Reads the current usage of a running process. */
  public static ProcessUsage of(long pid) {
    Optional<Duration> cpu =
        ProcessHandle.of(pid).flatMap(handle -> handle.info().totalCpuDuration());
    return new ProcessUsage(
        rssMiB(Path.of("/proc", Long.toString(pid), "status")),
        cpu.map(used -> used.toMillis() / MILLIS).orElse(-1.0));
  }

  /**
   * Returns the resident memory of a process and its descendants, such as avalanchego's plugin, in
   * MiB; −1 if unknown.
   */
  public static long treeRssMiB(long pid) {
    return of(pid).rssMiB()
        + ProcessHandle.of(pid).stream()
            .flatMap(ProcessHandle::descendants)
            .mapToLong(child -> Math.max(0, of(child.pid()).rssMiB()))
            .sum();
  }

  static long rssMiB(Path status) {
    try {
      return Files.readString(status, StandardCharsets.ISO_8859_1)
          .lines()
          .filter(line -> line.startsWith("VmRSS:"))
          .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / KIB_PER_MIB)
          .findFirst()
          .orElse(-1L);
    } catch (IOException notLinux) {
      return -1;
    }
  }
}
