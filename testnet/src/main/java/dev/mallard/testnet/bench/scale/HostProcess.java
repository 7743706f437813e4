package dev.mallard.testnet.bench.scale;

import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The benchmark's handle to a running {@link Host} process. */
final class HostProcess implements AutoCloseable {
  private static final Duration REPLY_TIMEOUT = Duration.ofMinutes(2);
  private static final int LOG_LINES = 3;

  /**
   * The tool that starts a process in its own Unix session. With autogroup scheduling, Linux
   * divides CPU time equally among sessions. If all host processes shared a session, each one's
   * garbage collector thread would compete with hundreds of other threads, and its pauses would
   * last so long that peers disconnect.
   */
  private static final Path SETSID = Path.of("/usr/bin/setsid");

  private final String name;
  private final Path log;
  private final JvmOptions options;
  private final Process process;
  private final Writer commands;

  private static final int REPLIES_MAX = 16;

  /** The replies, one for each request. An empty string means that the process has exited. */
  private final BlockingQueue<String> replies = new LinkedBlockingQueue<>(REPLIES_MAX);

  private volatile String jvmOutput = "";

  /**
   * Starts the process.
   *
   * @param options JVM options that override a node's shipped options
   */
  HostProcess(String name, List<String> options, Path folder) throws IOException {
    this.name = name;
    Path home = Files.createDirectory(folder.resolve(name));
    this.log = home.resolve("log");
    List<String> command = JavaCommand.shippedJvm(home);
    command.addAll(options);
    this.options = JvmOptions.ofCommand(command);
    command.add(Host.class.getName());
    if (Files.isExecutable(SETSID)) {
      command.addFirst(SETSID.toString());
    }
    this.process =
        new ProcessBuilder(command).directory(home.toFile()).redirectError(log.toFile()).start();
    this.commands = process.outputWriter(StandardCharsets.UTF_8);
    Thread.ofPlatform().daemon().name(name).start(this::readReplies);
  }

  private void readReplies() {
    try (BufferedReader in = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith(Host.REPLY)) {
          replies.add(line.substring(Host.REPLY.length()));
        } else {
          jvmOutput = line;
        }
      }
    } catch (IOException killed) {
      jvmOutput = String.valueOf(killed.getMessage());
    }
    replies.add("");
  }

  /** Sends a {@link Host.Job} or a {@link HostCommand} as one line of JSON. */
  void send(Record message) throws IOException {
    try {
      commands.write(Host.JSON.writeValueAsString(message) + "\n");
      commands.flush();
    } catch (IOException e) {
      throw new IOException(exitMessage(), e);
    }
  }

  HostStatus awaitReply() throws IOException, InterruptedException {
    String reply = replies.poll(REPLY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    if (reply == null) {
      String late = "process " + name + " did not reply within " + REPLY_TIMEOUT.toSeconds() + " s";
      throw new IOException(
          late + ": this machine is overloaded; use fewer validators or a longer --block-millis");
    }
    if (reply.isEmpty()) {
      throw new IOException(exitMessage());
    }
    return Host.JSON.readValue(reply, HostStatus.class);
  }

  private String exitMessage() throws IOException {
    List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
    List<String> last = lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size());
    String output = String.join("\n", last) + "\n" + jvmOutput;
    return ("process " + name + " exited; its last output:\n" + output).strip();
  }

  JvmOptions options() {
    return options;
  }

  ProcessUsage usage() {
    return ProcessUsage.of(process.pid());
  }

  /**
   * Returns the process's peak resident memory, or −1 if the operating system does not report it.
   */
  long peakMiB() {
    return MachineLimits.procNumber(process.pid() + "/status", "VmHWM:").orElse(-1_024) / 1_024;
  }

  /** Kills the process and waits until it has exited. Its nodes need no graceful shutdown. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
