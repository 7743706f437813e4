package dev.mallard.testnet.bench.scale;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A machine's resource limits, and the distribution of nodes over processes within them.
 *
 * @param descriptors the number of files that one process may open
 * @param systemDescriptors the number of files that all processes together may open
 * @param ports the number of ephemeral ports for outgoing connections
 */
record MachineLimits(
    long descriptors, long systemDescriptors, long ports, long memoryMiB, long diskMiB) {
  private static final long MIB = 1 << 20;

  /**
   * The file descriptors that a node needs besides its peer connections: RocksDB, event loops and
   * listening sockets.
   */
  private static final int NODE_DESCRIPTORS = 48;

  /**
   * The file descriptors that a JVM needs for its jars, and for connections that are still being
   * closed.
   */
  private static final int JVM_DESCRIPTORS = 512;

  private static final int NODES_PER_PROCESS_MAX = 64;
  private static final int PROCESSES_MAX = 32;
  private static final int JVM_MIB = 400;
  private static final int NODE_MIB = 12;
  private static final int CONNECTION_KIB = 128;

  /**
   * The size of a stream's send window, which bounds how much of a backlog a node holds in memory.
   */
  private static final int WINDOW_MIB = 16;

  /**
   * Reads this machine's limits. A limit that the operating system does not report counts as
   * infinite.
   */
  static MachineLimits of(Path folder) throws IOException {
    var system = ManagementFactory.getOperatingSystemMXBean();
    OptionalLong available = procNumber("meminfo", "MemAvailable:");
    long memoryMiB = available.isPresent() ? available.getAsLong() / 1_024 : Long.MAX_VALUE;
    if (system instanceof com.sun.management.OperatingSystemMXBean container) {
      memoryMiB = Math.min(memoryMiB, container.getTotalMemorySize() / MIB);
    }
    List<Long> range = procNumbers("sys/net/ipv4/ip_local_port_range", "");
    return new MachineLimits(
        system instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Long.MAX_VALUE,
        procNumber("sys/fs/file-max", "").orElse(Long.MAX_VALUE),
        range.size() == 2 ? range.getLast() - range.getFirst() + 1 : Long.MAX_VALUE,
        memoryMiB,
        Files.getFileStore(folder).getUsableSpace() / MIB);
  }

  /**
   * Returns the first number on the line that starts with the label, in a file below {@code /proc}.
   */
  static OptionalLong procNumber(String file, String label) {
    return procNumbers(file, label).stream().mapToLong(Long::longValue).findFirst();
  }

  private static List<Long> procNumbers(String file, String label) {
    try {
      return Files.readAllLines(Path.of("/proc", file), StandardCharsets.ISO_8859_1).stream()
          .filter(line -> line.startsWith(label))
          .flatMap(line -> Pattern.compile("[0-9]+").matcher(line).results())
          .map(number -> Long.valueOf(number.group()))
          .toList();
    } catch (IOException | NumberFormatException notLinux) {
      return List.of();
    }
  }

  /**
   * Distributes the nodes over shared processes, except the one that runs alone ({@link
   * ScaleSettings#isolatedNode}), and returns each process's nodes.
   *
   * @throws IOException if the machine is too small; the message gives the remedy
   */
  List<List<Integer>> spread(ScaleSettings settings) throws IOException {
    List<Integer> nodes =
        IntStream.range(0, settings.nodes())
            .filter(n -> n != settings.isolatedNode())
            .boxed()
            .toList();
    long all = descriptorsOf(settings, nodes);
    int least = Math.ceilDiv(nodes.size(), NODES_PER_PROCESS_MAX);
    for (int count = least; count <= PROCESSES_MAX; count++) {
      List<List<Integer>> hosts = roundRobin(nodes, count);
      if (hosts.stream().allMatch(host -> descriptorsOf(settings, host) <= descriptors)) {
        require(settings, "open files", all, systemDescriptors, "raise fs.file-max");
        // Connections to different listening ports can share an ephemeral port. So only as many
        // are needed as one node has peers, and node 0 has the most.
        require(settings, "outgoing ports", settings.peers(0), ports, "widen ip_local_port_range");
        long memory = (count + 1L) * JVM_MIB + memoryOf(settings, nodes);
        require(settings, "MiB of memory", memory, memoryMiB, "lower --backlog");
        long streams = 2L * settings.remotes();
        long disk = 2 * streams * settings.validators() * settings.backlogMiB();
        require(settings, "MiB of disk", 2 * disk, diskMiB, "lower --backlog");
        return hosts;
      }
    }
    throw new IOException(
        String.format(
            Locale.ROOT,
            "%,d nodes with %,d connections do not fit %d processes of %d nodes and %,d open files:"
                + " raise 'ulimit -n', or use fewer validators",
            settings.nodes(),
            settings.connections(),
            PROCESSES_MAX,
            NODES_PER_PROCESS_MAX,
            descriptors));
  }

  private static List<List<Integer>> roundRobin(List<Integer> nodes, int count) {
    return IntStream.range(0, count)
        .mapToObj(host ->
            IntStream.range(0, nodes.size())
                .filter(index -> index % count == host)
                .mapToObj(nodes::get)
                .toList())
        .toList();
  }

  /**
   * Estimates the file descriptors of a process with these nodes. It allows 1.25 connections for
   * each peer, because peer discovery opens additional connections.
   */
  private static long descriptorsOf(ScaleSettings settings, List<Integer> nodes) {
    return JVM_DESCRIPTORS
        + nodes.stream().mapToLong(n -> settings.peers(n) * 5L / 4 + NODE_DESCRIPTORS).sum();
  }

  /** Estimates the memory that these nodes need under load, in MiB. */
  static long memoryOf(ScaleSettings settings, List<Integer> nodes) {
    long window = Math.min(WINDOW_MIB, settings.backlogMiB());
    long total = 0;
    for (int node : nodes) {
      int remotes = node < settings.validators() ? settings.remotes() : 1;
      total += NODE_MIB + (long) settings.peers(node) * CONNECTION_KIB / 1_024 / 2;
      total += 4 * window * remotes;
    }
    return total;
  }

  private static void require(
      ScaleSettings settings, String resource, long needed, long available, String remedy)
      throws IOException {
    if (needed > available) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "%,d nodes need %,d %s, and this machine has %,d: %s, or use fewer validators",
              settings.nodes(),
              needed,
              resource,
              available,
              remedy));
    }
  }
}
