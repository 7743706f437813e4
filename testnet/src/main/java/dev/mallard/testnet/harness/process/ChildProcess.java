package dev.mallard.testnet.harness.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A process of a local network, with its name and log file. It is always stopped by process id,
 * never by name.
 */
public final class ChildProcess implements AutoCloseable {
  /**
   * The tolerance for comparing start times. Linux derives them from the wall clock, which may be
   * adjusted.
   */
  private static final long CLOCK_SKEW_MILLIS = 5_000;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);
  private static final int TAIL_LINES = 12;

  private final String name;
  private final Path log;
  private final ProcessHandle handle;

  public ChildProcess(String name, Path log, ProcessHandle handle) {
    this.name = name;
    this.log = log;
    this.handle = handle;
  }

  /**
   * Starts a program with its output appended to a log file.
   *
   * @throws StartFailedException if the program does not exist or cannot be executed
   */
  public static ChildProcess start(String name, List<String> command, Path folder, Path log)
      throws IOException {
    return new ChildProcess(name, log, launch(name, command, folder, log).toHandle());
  }

  /**
   * Starts a program as {@link #start} does, but returns the {@code Process} for callers that need
   * its exit code.
   */
  public static Process launch(String name, List<String> command, Path folder, Path log)
      throws IOException {
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
      process.getOutputStream().close();
      return process;
    } catch (IOException e) {
      throw new StartFailedException(
          name + " could not be started (" + command.getFirst() + "): " + e.getMessage(), e);
    }
  }

  /**
   * Attaches to a process by its id, or returns empty if it has exited. The start time guards
   * against a reused id.
   */
  public static Optional<ChildProcess> attach(String name, long pid, long startMillis, Path log) {
    return ProcessHandle.of(pid)
        .filter(h -> Math.abs(startMillisOf(h) - startMillis) <= CLOCK_SKEW_MILLIS)
        .map(h -> new ChildProcess(name, log, h));
  }

  /** Returns the process's name in the network. */
  public String name() {
    return name;
  }

  /** Returns the log file that receives the process's output. */
  public Path log() {
    return log;
  }

  public long pid() {
    return handle.pid();
  }

  /**
   * Returns the process's start time in Unix milliseconds, or 0 if the operating system does not
   * report it.
   */
  public long startMillis() {
    return startMillisOf(handle);
  }

  public boolean isAlive() {
    return handle.isAlive();
  }

  /**
   * Returns whether the process is suspended by {@link #pause}. Always returns false on systems
   * without {@code /proc}.
   */
  public boolean isPaused() {
    try {
      return Files.readString(
              Path.of("/proc", Long.toString(pid()), "status"), StandardCharsets.ISO_8859_1)
          .contains("\nState:\tT");
    } catch (IOException endedOrNotLinux) {
      return false;
    }
  }

  /** Suspends the process with SIGSTOP, which preserves its memory. */
  public void pause() throws IOException {
    signal("STOP");
  }

  /** Resumes the process after {@link #pause}. */
  public void resume() throws IOException {
    signal("CONT");
  }

  private void signal(String signal) throws IOException {
    CommandResult kill = CommandResult.run(List.of("sh", "-c", "kill -" + signal + " " + pid()));
    if (!kill.isSuccess()) {
      throw new StartFailedException(name + " could not be signalled: " + kill.output());
    }
  }

  /**
   * Sends SIGTERM without waiting for the exit; {@link #close} waits. A suspended process cannot
   * handle the signal, so it is killed instead.
   */
  public void requestStop() {
    if (isPaused()) {
      handle.destroyForcibly();
    } else {
      handle.destroy();
    }
  }

  /** Kills the process with SIGKILL, as a crash would, and waits for it to exit. */
  public void killNow() {
    handle.destroyForcibly();
    awaitExit();
  }

  /** Requests a graceful shutdown, and kills the process if it does not exit in time. */
  @Override
  public void close() {
    requestStop();
    if (!awaitExit()) {
      killNow();
    }
  }

  /** Returns the last lines of the process's log, for error messages. */
  public String logTail() {
    return tail(log);
  }

  public static String tail(Path log) {
    try {
      List<String> lines = Files.readString(log, StandardCharsets.UTF_8).lines().toList();
      return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    } catch (IOException e) {
      return "(no log: " + e.getMessage() + ")";
    }
  }

  private boolean awaitExit() {
    try {
      handle.onExit().get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException | ExecutionException e) {
      return !handle.isAlive();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return !handle.isAlive();
    }
  }

  private static long startMillisOf(ProcessHandle handle) {
    return handle.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }
}
