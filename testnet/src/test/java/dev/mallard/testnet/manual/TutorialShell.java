package dev.mallard.testnet.manual;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.manual.TutorialPage.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A reader's terminal: one bash process that keeps its folder, variables and background jobs from
 * step to step. It exits at the first command that fails, and then kills its jobs.
 */
final class TutorialShell implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String FINISHED = "[step finished]";

  private final Process bash;
  private final Path log;
  private int consumed;

  /** Starts a shell in the given folder, which is also its {@code HOME}. */
  TutorialShell(Path home, Map<String, String> environment) throws IOException {
    log = Files.createTempFile(home, "terminal", ".log");
    ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail");
    builder.directory(home.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    builder.environment().put("HOME", home.toString());
    bash = builder.start();
    run("trap 'kill -9 $(jobs -p) 2>/dev/null' EXIT");
  }

  /** Runs steps, checks their output, and returns it. */
  String run(List<Step> steps) throws IOException {
    StringBuilder all = new StringBuilder();
    for (Step step : steps) {
      String output = run(step.script());
      step.assertPrinted(output);
      all.append(output);
    }
    return all.toString();
  }

  String run(String script) throws IOException {
    start(script);
    return finish();
  }

  /** Starts a script without waiting for it. */
  void start(String script) throws IOException {
    Writer input = bash.outputWriter(UTF_8);
    input.write("{\n" + script + "\n} </dev/null; echo '" + FINISHED + "'\n");
    input.flush();
  }

  /** Waits for the started script, asserts that it succeeded, and returns its output. */
  String finish() {
    String output = awaitOutput(FINISHED);
    consumed += output.length();
    return output;
  }

  /** Waits until the started script has printed a text, and returns its output so far. */
  String awaitOutput(String text) {
    waitForProcess(
        () -> text + " after:\n" + unread(),
        TIMEOUT,
        () -> !bash.isAlive() || unread().contains(text));
    String output = unread();
    assertTrue(output.contains(text), () -> "a command failed:\n" + output);
    return output;
  }

  private String unread() {
    try {
      return new String(Files.readAllBytes(log), UTF_8).substring(consumed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    List<ProcessHandle> children = bash.descendants().toList();
    bash.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }
}
