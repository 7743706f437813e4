package dev.mallard.testnet.localnet;

import dev.mallard.app.Mallard;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * A program that ran to its end, soon.
 *
 * @param isDone it said that it succeeded
 * @param output all that it printed, or why it did not run
 */
public record CommandResult(boolean isDone, String output) {
  /** Runs it in the current folder and waits. */
  public static CommandResult run(List<String> command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return new CommandResult(process.waitFor() == 0, output);
    } catch (IOException absent) {
      return new CommandResult(false, String.valueOf(absent.getMessage()));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return new CommandResult(false, "interrupted");
    }
  }

  /**
   * Runs one that has to succeed.
   *
   * @throws IOException with what it said, if it does not
   */
  public static void must(String... command) throws IOException {
    CommandResult errand = run(List.of(command));
    if (!errand.isDone()) {
      throw new IOException(String.join(" ", command) + ": " + errand.output());
    }
  }

  /** Runs a command of {@code mallard} in this process. */
  public static CommandResult mallard(Object... arguments) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    int code = Mallard.commandLineFor(words).setOut(out).setErr(out).execute(words);
    return new CommandResult(code == 0, said.toString());
  }

  /** The output of one that has succeeded; otherwise that is the exception's message. */
  public String orThrow() throws IOException {
    if (!isDone) {
      throw new IOException(output.strip());
    }
    return output;
  }
}
