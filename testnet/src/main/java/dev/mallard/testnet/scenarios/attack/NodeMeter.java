package dev.mallard.testnet.scenarios.attack;

import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Measures one node's resource usage and responsiveness during an attack. */
final class NodeMeter {
  private final NetworkState.Node node;
  private final long beganNanos = System.nanoTime();
  private final double cpuBefore;
  private final long logBefore;
  private final long diskBefore;
  private long rssMiB;
  private long diskBytes;
  private long lastResponseNanos = beganNanos;
  private long silentNanos;

  NodeMeter(NetworkState.Node node) {
    this.node = node;
    this.cpuBefore = usage().cpuSeconds();
    this.logBefore = logBytes();
    this.diskBefore = dataBytes();
  }

  /**
   * The impact of an attack on one node.
   *
   * @param alive whether the process from before the attack still runs
   * @param rssMiB the peak resident memory
   * @param cpuPercent the mean CPU usage, in percent of one core
   * @param logBytes the growth of the node's log
   * @param diskBytes the peak growth of the node's data folder
   * @param silentMillis the longest time for which the node did not respond to an honest client
   */
  public record Impact(
      String node,
      boolean alive,
      long rssMiB,
      double cpuPercent,
      long logBytes,
      long diskBytes,
      long silentMillis) {}

  private ProcessUsage usage() {
    return ProcessUsage.of(node.process().pid());
  }

  /** Records the node's current usage and whether it responds. Call this about once a second. */
  void sample(boolean isResponsive) {
    rssMiB = Math.max(rssMiB, usage().rssMiB());
    diskBytes = Math.max(diskBytes, dataBytes() - diskBefore);
    long now = System.nanoTime();
    if (isResponsive) {
      lastResponseNanos = now;
    } else {
      silentNanos = Math.max(silentNanos, now - lastResponseNanos);
    }
  }

  Impact impact() {
    double seconds = (System.nanoTime() - beganNanos) / (double) Duration.ofSeconds(1).toNanos();
    return new Impact(
        node.process().name(),
        node.process().attach().isPresent(),
        rssMiB,
        100 * Math.max(0, usage().cpuSeconds() - cpuBefore) / seconds,
        logBytes() - logBefore,
        diskBytes,
        Duration.ofNanos(silentNanos).toMillis());
  }

  private long logBytes() {
    return size(Path.of(node.process().log()));
  }

  private long dataBytes() {
    try (Stream<Path> files = Files.walk(Path.of(node.config()).resolveSibling("data"))) {
      return files.mapToLong(NodeMeter::size).sum();
    } catch (IOException | UncheckedIOException changing) {
      // A file was deleted during the walk; the next sample measures again.
      return diskBefore + diskBytes;
    }
  }

  private static long size(Path file) {
    try {
      return Files.isRegularFile(file) ? Files.size(file) : 0;
    } catch (IOException gone) {
      return 0;
    }
  }
}
