package dev.mallard.testnet.harness.process;

import dev.mallard.cli.Mallard;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a short-lived command that was run to completion.
 *
 * @param isSuccess whether the command exited with code 0
 * @param output the command's standard output and error, or the reason why it could not run
 */
public record CommandResult(boolean isSuccess, String output) {
  /** Runs a command in the working directory and waits for it to exit. */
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
   * Runs a command that must succeed.
   *
   * @throws IOException if the command fails; the message includes its output
   */
  public static void runOrThrow(String... command) throws IOException {
    CommandResult result = run(List.of(command));
    if (!result.isSuccess()) {
      throw new IOException(String.join(" ", command) + ": " + result.output());
    }
  }

  /** Runs a {@code mallard} command in this process. */
  public static CommandResult mallard(Object... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    String[] words = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
    int code = Mallard.commandLineFor(words).setOut(out).setErr(out).execute(words);
    return new CommandResult(code == 0, output.toString());
  }

  /**
   * Returns the output of a successful command.
   *
   * @throws IOException if the command failed; the message is its output
   */
  public String orThrow() throws IOException {
    if (!isSuccess) {
      throw new IOException(output.strip());
    }
    return output;
  }
}
