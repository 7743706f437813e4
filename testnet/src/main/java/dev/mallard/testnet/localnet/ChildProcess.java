package dev.mallard.testnet.localnet;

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
 * One started program of a network: its process, its log, its end. Stopped by process id, never by
 * name.
 */
public final class ChildProcess implements AutoCloseable {
  /** Linux works out start times from the wall clock, which is set now and then. */
  private static final long CLOCK_SKEW_MILLIS = 5_000;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);
  private static final int TAIL_LINES = 12;

  private final String name;
  private final Path log;
  private final ProcessHandle handle;

  ChildProcess(String name, Path log, ProcessHandle handle) {
    this.name = name;
    this.log = log;
    this.handle = handle;
  }

  /**
   * Starts a program with its output appended to a log.
   *
   * @throws StartFailedException when there is no such program or it may not run
   */
  public static ChildProcess start(String name, List<String> command, Path folder, Path log)
      throws IOException {
    return new ChildProcess(name, log, launch(name, command, folder, log).toHandle());
  }

  /** The same for who needs its exit code. */
  static Process launch(String name, List<String> command, Path folder, Path log)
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
   * A program that another process started, by its id; its start time guards against a reused id.
   */
  public static Optional<ChildProcess> attach(String name, long pid, long startMillis, Path log) {
    return ProcessHandle.of(pid)
        .filter(h -> Math.abs(startMillisOf(h) - startMillis) <= CLOCK_SKEW_MILLIS)
        .map(h -> new ChildProcess(name, log, h));
  }

  /** What the program is in this network. */
  public String name() {
    return name;
  }

  /** Where its output goes. */
  public Path log() {
    return log;
  }

  /** Its process id. */
  public long pid() {
    return handle.pid();
  }

  /** When the system says it started, milliseconds since 1970; 0 where the system does not say. */
  public long startMillis() {
    return startMillisOf(handle);
  }

  /** Whether it runs. */
  public boolean isAlive() {
    return handle.isAlive();
  }

  /** Whether it was halted by {@link #pause}; never where the system does not say (/proc). */
  public boolean isPaused() {
    try {
      return Files.readString(
              Path.of("/proc", Long.toString(pid()), "status"), StandardCharsets.ISO_8859_1)
          .contains("\nState:\tT");
    } catch (IOException endedOrNotLinux) {
      return false;
    }
  }

  /** Halts it where it stands (SIGSTOP): it does nothing and keeps all it has. */
  void pause() throws IOException {
    signal("STOP");
  }

  /** Lets it go on after {@link #pause}. */
  void resume() throws IOException {
    signal("CONT");
  }

  private void signal(String signal) throws IOException {
    CommandResult kill = CommandResult.run(List.of("sh", "-c", "kill -" + signal + " " + pid()));
    if (!kill.isDone()) {
      throw new StartFailedException(name + " does not take a signal: " + kill.output());
    }
  }

  /**
   * Asks it to end (SIGTERM) and does not wait; {@link #close} waits. One that is halted could not
   * hear it, and is killed.
   */
  public void requestStop() {
    if (isPaused()) {
      handle.destroyForcibly();
    } else {
      handle.destroy();
    }
  }

  /** Ends it as a crash would (SIGKILL) and waits until it is gone. */
  public void killNow() {
    handle.destroyForcibly();
    awaitExit();
  }

  /** Asks it to end, and kills it if it does not in time. */
  @Override
  public void close() {
    requestStop();
    if (!awaitExit()) {
      killNow();
    }
  }

  /** The last lines of its log, for messages about failures. */
  public String logTail() {
    return tail(log);
  }

  static String tail(Path log) {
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
