package dev.mallard.testnet.bench.chains;

import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The CPU time of a network's nodes since they started.
 *
 * @param compilerTicks the time of each JIT compiler thread; empty without Linux's {@code /proc}
 */
record CpuSample(double seconds, Map<Path, Long> compilerTicks) {
  private static final double TICKS_A_SECOND = 100;

  /**
   * The field numbers in {@code /proc/PID/stat}, as in proc(5), of the state (the first field after
   * the name), {@code utime} and {@code cutime}.
   */
  private static final int STATE = 3;

  private static final int UTIME = 14;
  private static final int CUTIME = 16;

  /**
   * Reads the times of all nodes.
   *
   * @throws IOException if a node has exited, which invalidates the measurement
   */
  static CpuSample of(List<NetworkState.Node> nodes) throws IOException {
    return ofProcesses(nodes.stream().map(NetworkState.Node::process).toList());
  }

  static CpuSample ofProcesses(List<NetworkState.Running> processes) throws IOException {
    double seconds = 0;
    Map<Path, Long> compilers = new HashMap<>();
    for (NetworkState.Running process : processes) {
      double used = ProcessUsage.of(process.pid()).cpuSeconds();
      if (used < 0) {
        throw new IOException(process.name() + " has exited:\n" + process.logTail());
      }
      Path folder = Path.of("/proc", Long.toString(process.pid()));
      // Add the time of exited child processes. A release package's launcher script runs other
      // programs, such as cksum, before it becomes the JVM.
      seconds += used + stat(folder).map(stat -> ticks(stat, CUTIME)).orElse(0L) / TICKS_A_SECOND;
      Path threads = folder.resolve("task");
      if (Files.isDirectory(threads)) {
        compilers.putAll(compilersIn(threads));
      }
    }
    return new CpuSample(seconds, compilers);
  }

  static Map<Path, Long> compilersIn(Path threads) throws IOException {
    Map<Path, Long> compilers = new HashMap<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(threads)) {
      for (Path thread : all) {
        // Linux cuts a thread's name to 15 characters.
        stat(thread)
            .filter(stat -> stat.contains(" CompilerThre)"))
            .ifPresent(stat -> compilers.put(thread, ticks(stat, UTIME)));
      }
    }
    return compilers;
  }

  /** Returns the CPU time of this process's children that have exited. */
  static double exitedChildrenSeconds() throws IOException {
    String stat =
        stat(Path.of("/proc/self"))
            .orElseThrow(() -> new IOException("timing a command needs Linux"));
    return ticks(stat, CUTIME) / TICKS_A_SECOND;
  }

  private static Optional<String> stat(Path task) {
    try {
      return Optional.of(Files.readString(task.resolve("stat"), StandardCharsets.ISO_8859_1));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }

  /**
   * Returns the sum, in clock ticks, of the given user time field of a {@code stat} line and the
   * system time field that follows it.
   */
  private static long ticks(String stat, int field) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Long.parseLong(fields[field - STATE]) + Long.parseLong(fields[field - STATE + 1]);
  }

  /**
   * Returns the compiler's share of the CPU time since an earlier sample, without threads that have
   * ended.
   */
  double compilerShareSince(CpuSample before) {
    long ticks =
        compilerTicks.entrySet().stream()
            .mapToLong(now -> now.getValue() - before.compilerTicks.getOrDefault(now.getKey(), 0L))
            .sum();
    return ticks == 0 ? 0 : ticks / TICKS_A_SECOND / (seconds - before.seconds);
  }
}
