package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** A {@code mallard} command on a thread of this JVM. Closing interrupts it. */
public final class RunningCommand implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final StringWriter text = new StringWriter();
  private final FutureTask<Result> result;
  private final Thread thread;

  public RunningCommand(String[] words) {
    result = new FutureTask<>(() -> Cli.execute(words, text));
    thread = Thread.ofPlatform().start(result);
  }

  /** Waits until the command has printed a part, and returns all of its text so far. */
  public String awaitOutput(String part) {
    await(() -> text.toString().contains(part));
    return text.toString();
  }

  /** Waits for a condition, and fails if the command ends before it holds. */
  public void await(Callable<Boolean> condition) {
    poll(() -> {
      boolean isAlive = thread.isAlive();
      boolean holds = condition.call();
      if (!holds && !isAlive) {
        throw new AssertionError("the command has ended:\n" + text);
      }
      return holds;
    });
  }

  public Result awaitEnd() {
    poll(result::isDone);
    return assertDoesNotThrow(() -> result.get());
  }

  private void poll(Callable<Boolean> condition) {
    waitForProcess(
        text::toString, TIMEOUT, Duration.ofMillis(100), () -> assertDoesNotThrow(condition::call));
  }

  @Override
  public void close() {
    poll(() -> {
      thread.interrupt();
      return !thread.isAlive();
    });
  }
}
