package dev.mallard.testnet.app;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** A running {@code mallard recover run --wait}, on a thread of the test's JVM. */
final class WaitingRecovery implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final StringWriter output = new StringWriter();
  private final Thread thread;
  private volatile int exitCode;

  WaitingRecovery(String options) {
    String[] words = ("recover run --wait --interval 1 --yes " + options).split(" ", -1);
    CommandLine command = MallardTestnet.commandLineFor(words);
    command.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
    thread = Thread.ofPlatform().start(() -> exitCode = command.execute(words));
  }

  /** Waits until the command has printed a text, and returns all of its output. */
  String awaitOutput(String text) {
    await(() -> output.toString().contains(text));
    return output.toString();
  }

  /** Waits for a condition, and fails if the command ends before it holds. */
  void await(Callable<Boolean> condition) {
    poll(() -> {
      boolean isAlive = thread.isAlive();
      boolean holds = condition.call();
      if (!holds && !isAlive) {
        throw new AssertionError("the command has ended:\n" + output);
      }
      return holds;
    });
  }

  /** Waits until the command has exited with 1. */
  void awaitFailure() {
    await(() -> exitCode == 1);
  }

  private void poll(Callable<Boolean> condition) {
    waitForProcess(
        output::toString,
        TIMEOUT,
        Duration.ofMillis(100),
        () -> assertDoesNotThrow(condition::call));
  }

  @Override
  public void close() {
    poll(() -> {
      thread.interrupt();
      return !thread.isAlive();
    });
  }
}
