package dev.mallard.testnet.harness;

import dev.mallard.cli.common.ExitCode;
import dev.mallard.fixture.RawAmounts;
import dev.mallard.testnet.app.MallardTestnet;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.Collection;
import java.util.stream.Stream;

/**
 * Runs {@code mallard} commands in this JVM.
 *
 * <p>A command is given as a line, which is split at spaces, and further arguments, which are not
 * split. An array or a collection among them stands for its elements.
 */
public final class Cli {
  private Cli() {}

  /** Runs a command to its end, whatever its exit code. */
  public static Result mallard(String line, Object... more) {
    return mallard(words(line, more));
  }

  public static Result mallard(Object[] words, Object... more) {
    return execute(words(words, more), new StringWriter());
  }

  public static String[] words(String line, Object... more) {
    return words(line.split(" ", -1), more);
  }

  public static String[] words(Object[] words, Object... more) {
    return Stream.concat(flatten(words), flatten(more)).toArray(String[]::new);
  }

  private static Stream<String> flatten(Object argument) {
    return switch (argument) {
      case Object[] array -> Stream.of(array).flatMap(Cli::flatten);
      case Collection<?> collection -> collection.stream().flatMap(Cli::flatten);
      default -> Stream.of(argument.toString());
    };
  }

  /**
   * Runs a command, and copies both output streams to {@code text}. Fails if they show an amount in
   * base units, such as wei, instead of whole tokens.
   */
  static Result execute(String[] words, StringWriter text) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        MallardTestnet.commandLineFor(words)
            .setOut(tee(out, text))
            .setErr(tee(err, text))
            .execute(words);
    String command = String.join(" ", words);
    // Two outputs may show base units: a demo's report, and the error that gives the bounds of a
    // local network's --stakes.
    boolean refusesStakes = code == ExitCode.USAGE && command.contains(" --stakes ");
    if (!command.startsWith("demo ") && !refusesStakes) {
      RawAmounts.assertNone(text.toString(), words);
    }
    return new Result(command, code, out.toString(), err.toString(), text.toString());
  }

  private static PrintWriter tee(StringWriter first, StringWriter second) {
    return new PrintWriter(
        new Writer() {
          @Override
          public void write(char[] characters, int offset, int length) {
            first.write(characters, offset, length);
            second.write(characters, offset, length);
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        });
  }
}
