package dev.mallard.testnet.bench.soak;

import dev.mallard.node.store.FamilySize;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures processes, and writes each value to a CSV file at once, so that a failed or killed run
 * keeps its samples.
 */
final class SoakSampler implements AutoCloseable {
  private static final double MIB = 1 << 20;
  private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

  /**
   * Matches the filler objects in a heap histogram, which are not live data. A full collection
   * leaves them in place of garbage, so that it need not move the objects after them.
   */
  private static final Pattern HISTOGRAM_FILLER =
      Pattern.compile("(\\d+) +(?:\\[L)?jdk\\.internal\\.vm\\.Filler");

  private final Writer csv;
  private final long beganNanos = System.nanoTime();

  SoakSampler(Path file) throws IOException {
    csv = Files.newBufferedWriter(file);
    csv.write("seconds,received,process,metric,value\n");
  }

  /** Records the memory and CPU time of any process. */
  ProcessUsage usage(String name, long pid, long received) throws IOException {
    ProcessUsage usage = ProcessUsage.of(pid);
    write(name, received, "rss_mib", (double) usage.rssMiB());
    write(name, received, "cpu_seconds", usage.cpuSeconds());
    return usage;
  }

  /** Measures a node without disturbing it. */
  SoakVerdict.Sample sample(ChildProcess node, Path data, long received) throws IOException {
    long memory = usage(node.name(), node.pid(), received).rssMiB();
    if (!node.isAlive()) {
      throw new IOException(node.name() + " has exited:\n" + node.logTail());
    }
    double disk = bytesIn(data.toFile(), "") / MIB;
    double wal = bytesIn(data.toFile(), ".log") / MIB;
    write(node.name(), received, "disk_mib", disk);
    write(node.name(), received, "wal_mib", wal);
    return new SoakVerdict.Sample(node.name(), received, (double) memory, disk, wal);
  }

  /**
   * Measures a node's live data. This forces a full garbage collection, and suspends the node while
   * its store is read.
   */
  SoakVerdict.LiveData liveData(ChildProcess node, Path data, long received) throws IOException {
    double heap = liveHeapBytes(node.name(), histogram(node)) / MIB;
    write(node.name(), received, "live_heap_mib", heap);
    Map<String, FamilySize> families;
    node.pause();
    try {
      families = FamilySize.readAll(data);
    } finally {
      node.resume();
    }
    for (Map.Entry<String, FamilySize> family : families.entrySet()) {
      write(node.name(), received, family.getKey() + "_rows", (double) family.getValue().rows());
      write(node.name(), received, family.getKey() + "_mib", family.getValue().bytes() / MIB);
    }
    return new SoakVerdict.LiveData(node.name(), received, heap, families);
  }

  void write(String process, long received, String metric, double value) throws IOException {
    csv.write(
        String.format(
            Locale.ROOT,
            "%.1f,%d,%s,%s,%.3f\n",
            (System.nanoTime() - beganNanos) / 1e9,
            received,
            process,
            metric,
            value));
    csv.flush();
  }

  private static String histogram(ChildProcess node) {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    return CommandResult.run(List.of(jcmd, Long.toString(node.pid()), "GC.class_histogram"))
        .output();
  }

  static long liveHeapBytes(String node, String histogram) throws IOException {
    Matcher total = HISTOGRAM_TOTAL.matcher(histogram);
    if (!total.find()) {
      throw new IOException("jcmd cannot measure the heap of " + node + ": " + histogram);
    }
    return Long.parseLong(total.group(1))
        - HISTOGRAM_FILLER
            .matcher(histogram)
            .results()
            .mapToLong(filler -> Long.parseLong(filler.group(1)))
            .sum();
  }

  /**
   * Returns the size of a tree's files with the given suffix. A file that a compaction deletes
   * meanwhile counts as empty.
   */
  private static long bytesIn(File file, String suffix) {
    File[] children = file.listFiles();
    if (children == null) {
      return file.getName().endsWith(suffix) ? file.length() : 0;
    }
    return Stream.of(children).mapToLong(child -> bytesIn(child, suffix)).sum();
  }

  @Override
  public void close() throws IOException {
    csv.close();
  }
}
