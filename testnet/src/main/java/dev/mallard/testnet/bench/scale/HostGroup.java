package dev.mallard.testnet.bench.scale;

import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.scenarios.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The host processes of a run, and their temporary folder. Closing the group, or JVM shutdown,
 * kills the processes and deletes the folder.
 */
final class HostGroup implements AutoCloseable {
  private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

  private final TemporaryFolder folder;
  private final List<HostProcess> processes = new CopyOnWriteArrayList<>();
  private boolean isStopped;

  HostGroup() throws IOException {
    this.folder = new TemporaryFolder("mallard-scale-");
    folder.beforeRemoval(this::stop);
  }

  /**
   * Starts one process for the single node whose memory is measured, with the shipped JVM options,
   * and shared processes for all other nodes.
   */
  synchronized void start(ScaleSettings settings) throws IOException {
    List<List<Integer>> hosts = MachineLimits.of(folder.path()).spread(settings);
    Layout.Plan plan = new Layout.Plan(settings, 1, FreePorts.range(settings.nodes()));
    launch("alone", List.of(), new Host.Job(plan, List.of(settings.isolatedNode())));
    for (List<Integer> nodes : hosts) {
      long heapMiB = 256 + 2 * MachineLimits.memoryOf(settings, nodes);
      List<String> options =
          new ArrayList<>(
              List.of(
                  "-Xms" + heapMiB / 2 + "m",
                  "-Xmn" + heapMiB / 4 + "m",
                  "-Xmx" + heapMiB + "m",
                  "-XX:MaxDirectMemorySize=" + heapMiB + "m",
                  "-Dmallard.heap.trim=false",
                  // The memory of these processes is not measured, so spend no CPU time on
                  // returning it.
                  "-XX:TrimNativeHeapInterval=0",
                  // Compile in the foreground: among hundreds of busy threads, the JIT compiler's
                  // background thread gets too little CPU time, so the code would stay interpreted.
                  "-XX:TieredStopAtLevel=1",
                  "-Xbatch"));
      if (Files.exists(HUGE_PAGES)) {
        // Heaps of several GiB otherwise take a page fault for every 4 KiB that they first use.
        options.add("-XX:+UseTransparentHugePages");
      }
      launch("host-" + processes.size(), options, new Host.Job(plan, nodes));
    }
  }

  private void launch(String name, List<String> options, Host.Job job) throws IOException {
    if (isStopped) {
      throw new IOException("the benchmark was stopped");
    }
    processes.add(new HostProcess(name, options, folder.path()));
    processes.getLast().send(job);
  }

  HostProcess isolatedHost() {
    return processes.getFirst();
  }

  /** Returns the options of a shared process. Those processes differ only in their memory. */
  JvmOptions sharedOptions() {
    return processes.getLast().options();
  }

  int size() {
    return processes.size();
  }

  /** Returns the total CPU time of all processes. */
  double cpuSeconds() {
    return processes.stream().mapToDouble(process -> process.usage().cpuSeconds()).sum();
  }

  /**
   * Sends a command to all processes, and returns their replies if it requests any. The reply of
   * the single-node process comes first.
   */
  List<HostStatus> broadcast(HostCommand command) throws IOException, InterruptedException {
    for (HostProcess process : processes) {
      process.send(command);
    }
    List<HostStatus> replies = new ArrayList<>();
    if (command.reply() != HostCommand.Reply.NONE) {
      for (HostProcess process : processes) {
        replies.add(process.awaitReply());
      }
    }
    return replies;
  }

  private synchronized void stop() {
    isStopped = true;
    processes.forEach(HostProcess::close);
  }

  @Override
  public void close() {
    folder.close();
  }
}
