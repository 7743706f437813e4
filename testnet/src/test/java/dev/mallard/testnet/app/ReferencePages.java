package dev.mallard.testnet.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Writes the generated reference pages into the folder given as the argument. {@code
 * .ci/references} runs this program.
 */
final class ReferencePages {
  private ReferencePages() {}

  public static void main(String[] args) throws IOException {
    Files.writeString(Path.of(args[0], "CLI.md"), CliReference.page());
    Files.writeString(Path.of(args[0], "CONFIGURATION.md"), ConfigReference.page());
  }

  /** Formats a row of a Markdown table. */
  static String row(String... cells) {
    return Arrays.stream(cells)
        .map(cell -> cell.strip().replaceAll("\\s+", " ").replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
