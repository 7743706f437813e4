package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.network.Network;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.scenarios.TemporaryFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A running {@link BenchWorker}, with a node's JVM options and the memory of all its replicas. */
final class WorkerProcess implements Meter {
  /**
   * The longest wait for a measurement. It exceeds all of the worker's own timeouts together, so it
   * expires only if the worker's JVM hangs.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final Consumer<String> output;
  private final TemporaryFolder temporary;
  private final Process process;

  /**
   * The worker's child processes: Kafka brokers and virtual network switches. The worker cannot
   * stop them itself if it runs out of memory.
   */
  private final Set<ProcessHandle> descendants = ConcurrentHashMap.newKeySet();

  private volatile boolean isStopped;

  /**
   * Starts a JVM for two clusters of the given size.
   *
   * @param isShort whether samples on loopback take half the time
   * @param output receives each line that is not a reading, such as JVM warnings and stack traces
   */
  WorkerProcess(int replicas, boolean isShort, Consumer<String> output) throws IOException {
    this.output = output;
    this.temporary =
        new TemporaryFolder(
            Measurement.parentFolder(), Measurement.folderPrefix(ProcessHandle.current().pid()));
    List<String> command = JavaCommand.shippedJvm(temporary.path());
    command.addAll(JvmOptions.shipped(2 * replicas));
    command.add("-Dmallard.home=" + Checkout.home());
    command.add("-Dlogback.configurationFile=dev/mallard/testnet/sim/quiet.xml");
    Stream.of(System.getenv().getOrDefault("MALLARD_JAVA_OPTIONS", "").split("\\s+", -1))
        .filter(option -> !option.isEmpty())
        .forEach(command::add);
    command.add(BenchWorker.class.getName());
    if (isShort) {
      command.add(BenchWorker.SHORT);
    }
    this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
    temporary.beforeRemoval(this::stop);
  }

  @Override
  public Reading measure(Cell cell, double offered) throws IOException, InterruptedException {
    FutureTask<Reading> reply = new FutureTask<>(() -> exchange(BenchWorker.Job.of(cell, offered)));
    Thread.ofPlatform().daemon().name("bench-worker").start(reply);
    descendants.removeIf(child -> !child.isAlive());
    for (long second = 0; second < TIMEOUT.toSeconds(); second++) {
      try {
        return reply.get(1, TimeUnit.SECONDS);
      } catch (TimeoutException running) {
        process.descendants().forEach(descendants::add);
      } catch (ExecutionException failed) {
        // Ctrl-C reaches both processes, and may end the worker first.
        if (Await.until(Duration.ofSeconds(1), () -> isStopped)) {
          throw new InterruptedException("stopped");
        }
        throw new IOException(Objects.requireNonNull(failed.getCause()).getMessage(), failed);
      }
    }
    throw new IOException("no result within " + TIMEOUT.toMinutes() + " minutes");
  }

  private Reading exchange(BenchWorker.Job job) throws IOException, InterruptedException {
    process
        .outputWriter(StandardCharsets.UTF_8)
        .append(BenchWorker.JSON.writeValueAsString(job))
        .append('\n')
        .flush();
    BufferedReader in = process.inputReader(StandardCharsets.UTF_8);
    String lastOutput = "";
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      int start = line.indexOf(BenchWorker.READING + "{");
      if (start >= 0) {
        Reading reading =
            BenchWorker.JSON.readValue(
                line.substring(start + BenchWorker.READING.length()), Reading.class);
        if (!reading.error().isEmpty()) {
          throw new IOException(reading.error());
        }
        return reading;
      }
      output.accept(line);
      lastOutput = ": " + line;
    }
    throw new IOException("the replicas' JVM exited with code " + process.waitFor() + lastOutput);
  }

  private synchronized void stop() {
    isStopped = true;
    process.destroy();
    if (!Await.until(STOP_TIMEOUT, () -> !process.isAlive())) {
      process.destroyForcibly().onExit().join();
    }
    descendants.forEach(ProcessHandle::destroyForcibly);
    Network.removeHostsOf(process.pid());
    // The deletion is retried, because a Kafka broker that is being killed may still write to its
    // folder.
    Await.retry(STOP_TIMEOUT, this::deleteWorkersFolders);
  }

  private void deleteWorkersFolders() throws IOException {
    try (DirectoryStream<Path> folders =
        Files.newDirectoryStream(
            Measurement.parentFolder(), Measurement.folderPrefix(process.pid()) + "*")) {
      for (Path folder : folders) {
        NetworkFolder.deleteTree(folder);
      }
    }
  }

  @Override
  public void close() {
    temporary.close();
  }
}
