package dev.mallard.testnet.app;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.testnet.scenarios.ScenarioRunner;
import java.io.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/**
 * Base class of the development commands, which are not in the distribution that operators install.
 * Provides argument validation.
 */
@Command(mixinStandardHelpOptions = true)
abstract class DevCommand extends BaseCommand {

  /** Returns an option's value, or throws a usage error if it is outside {@code min..max}. */
  final int requireInRange(String option, int value, int min, int max) {
    require(
        value >= min && value <= max,
        option + " " + value + " is not between " + min + " and " + max);
    return value;
  }

  /**
   * Runs an argument parser, and converts an {@code IllegalArgumentException} from it into a usage
   * error.
   */
  final <T> T parseOrUsageError(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException invalid) {
      throw usageError(String.valueOf(invalid.getMessage()));
    }
  }

  /**
   * Throws a usage error if an output file is not writable, so that a long run does not fail only
   * at its end.
   */
  final void checkWritable(String option, @Nullable Path file) {
    if (file == null) {
      return;
    }
    String errorPrefix = option + ": cannot write " + file + ": ";
    Path folder = file.toAbsolutePath().resolveSibling("");
    require(!Files.isDirectory(file), errorPrefix + "it is a folder; name a file in it");
    require(Files.isDirectory(folder), errorPrefix + "its folder does not exist; create it first");
    require(
        Files.isWritable(Files.exists(file) ? file : folder),
        errorPrefix + "permission denied; choose another path");
  }

  /** Returns a new runner that prints to this command's output. */
  final ScenarioRunner runner() {
    return new ScenarioRunner(out(), err(), isTerminal());
  }

  static int exitCode(boolean isOk) {
    return isOk ? ExitCode.OK : ExitCode.FAILED;
  }

  // Error Prone and NullAway disagree on whether System.console() can return null.
  @SuppressWarnings("SystemConsoleNull")
  static boolean isTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }
}
