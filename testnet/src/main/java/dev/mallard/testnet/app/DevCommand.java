package dev.mallard.testnet.app;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.ExitCode;
import java.io.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** A command of the repository that operators don't have, with the checks of its arguments. */
@Command(mixinStandardHelpOptions = true)
abstract class DevCommand extends BaseCommand {

  /** Returns an option's value, or refuses it unless it is in {@code min..max}. */
  final int within(String option, int value, int min, int max) {
    require(
        value >= min && value <= max,
        option + " " + value + " is not between " + min + " and " + max);
    return value;
  }

  /** What is made of the arguments; an IllegalArgumentException says what is wrong with them. */
  final <T> T parsed(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException wrong) {
      throw usageError(String.valueOf(wrong.getMessage()));
    }
  }

  /** Refuses, before the long work, a file that could not be written at its end. */
  final void checkWritable(String option, @Nullable Path file) {
    if (file == null) {
      return;
    }
    String cannot = option + ": cannot write " + file + ": ";
    Path folder = file.toAbsolutePath().resolveSibling("");
    require(!Files.isDirectory(file), cannot + "it is a folder; name a file in it");
    require(Files.isDirectory(folder), cannot + "its folder does not exist; make it first");
    require(
        Files.isWritable(Files.exists(file) ? file : folder),
        cannot + "writing there is not allowed; choose another place");
  }

  static int exitCode(boolean isOk) {
    return isOk ? ExitCode.OK : ExitCode.FAILED;
  }

  @SuppressWarnings("SystemConsoleNull") // Error Prone and NullAway disagree about it.
  static boolean isTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }
}
