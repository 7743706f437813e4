package dev.mallard.cli.signing;

import dev.mallard.operations.flow.send.ExportRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which a command writes unsigned transactions instead of sending them. */
public final class ExportOptions {
  public static final String EXPORT = "--export";
  public static final List<String> WINDOW_NAMES = List.of("--first-round", "--valid-rounds");
  public static final List<String> NAMES =
      List.of(EXPORT, "--first-round", "--valid-rounds", "--discard");

  /** The most rounds (blocks) for which Algorand lets a transaction stay valid. */
  private static final int VALID_ROUNDS_MAX = 1_000;

  @Option(
      names = EXPORT,
      paramLabel = "FOLDER",
      description =
          "In place of --key: write the next unsigned transactions of --account, a Safe or an Algorand account, into this folder, and exit with 75. Repeat the command once they are on chain.")
  private @Nullable Path folder;

  @Option(
      names = "--first-round",
      paramLabel = "N",
      description =
          "With --export on Algorand: the file's first valid round (default: the current one).")
  private @Nullable Long firstRound;

  @Option(
      names = "--valid-rounds",
      paramLabel = "N",
      description =
          "With --export on Algorand: for how many more rounds it is valid (default and maximum: 1000).")
  private @Nullable Integer validRounds;

  @Option(
      names = "--discard",
      paramLabel = "FILE",
      description = "With --export: plan again, because this earlier file will never execute.")
  private @Nullable Path discarded;

  /** Returns what the options ask for, or empty without {@code --export}. */
  public Optional<ExportRequest> request(Function<String, RuntimeException> usageError) {
    if (folder == null) {
      if (firstRound != null || validRounds != null || discarded != null) {
        throw usageError.apply("--first-round, --valid-rounds and --discard need --export");
      }
      return Optional.empty();
    }
    int rounds = validRounds == null ? VALID_ROUNDS_MAX : validRounds;
    if (rounds < 1 || rounds > VALID_ROUNDS_MAX) {
      throw usageError.apply(
          "--valid-rounds "
              + rounds
              + " is not between 1 and "
              + VALID_ROUNDS_MAX
              + ", which is Algorand's limit: for more time, give a later --first-round");
    }
    if (firstRound != null && (firstRound < 1 || firstRound > Long.MAX_VALUE - rounds)) {
      throw usageError.apply("--first-round " + firstRound + " is not a round");
    }
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw usageError.apply("--export " + folder + " is not a folder");
    }
    return Optional.of(
        new ExportRequest(
            folder,
            Optional.ofNullable(firstRound),
            rounds,
            Optional.ofNullable(discarded).map(Path::getFileName).map(Path::toString)));
  }
}
