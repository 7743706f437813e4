package dev.mallard.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.TextFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParameterException;

final class ArgumentFilesTest {
  @TempDir private Path folder;

  /**
   * Parses the arguments of {@code mallard watch}, and returns the values of {@code --rpc}. The
   * tests use that option because it accepts any text.
   */
  private static List<String> parse(String... arguments) {
    String[] all = Stream.concat(Stream.of("watch"), Stream.of(arguments)).toArray(String[]::new);
    return Mallard.commandLineFor(all)
        .parseArgs(all)
        .subcommand()
        .matchedOption("--rpc")
        .stringValues();
  }

  private String file(String name, String text) throws IOException {
    return "@" + Files.writeString(folder.resolve(name), text);
  }

  @Test
  void onlyAHashAtTheStartOfAWordBeginsAComment() throws IOException {
    String text =
        """
        # the guardian's --rpc one
        --rpc https://example.org/a.toml#sha256=ab # --rpc two
        --rpc=a#b\r
        --rpc "#c"
        """;
    assertEquals(
        List.of("https://example.org/a.toml#sha256=ab", "a#b", "#c"), parse(file("args", text)));
  }

  @Test
  void quotesEncloseOnlyAWordOrAValue() throws IOException {
    String text =
        """
        --rpc http://u:it's@example.org --rpc "a 'b'\\t\\"c\\"" --rpc 'd e' --rpc=" f" --rpc C:\\g
        --rpc "unclosed h
        --rpc ''
        """;
    assertEquals(
        List.of(
            "http://u:it's@example.org", "a 'b'\t\"c\"", "d e", " f", "C:\\g", "unclosed h", ""),
        parse(file("args", text)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkIsSkipped(Charset charset) throws IOException {
    Path file = Files.writeString(folder.resolve("args"), "\uFEFF--rpc é\r\n", charset);
    assertEquals(List.of("é"), parse("@" + file));
  }

  @Test
  void aFileInAnotherEncodingIsRefused() throws IOException {
    Path file = Files.writeString(folder.resolve("args"), "--rpc é", StandardCharsets.ISO_8859_1);
    ParameterException refusal = assertThrows(ParameterException.class, () -> parse("@" + file));
    assertInstanceOf(TextFile.UnusableException.class, refusal.getCause());
  }

  @Test
  void filesNestButNotInThemselves() throws IOException {
    String inner = file("inner", "--rpc @@b @" + folder.resolve("outer"));
    assertEquals(
        List.of("a", "@b", "@missing", "@"),
        parse(file("outer", "--rpc a " + inner), "--rpc", "@missing", "--rpc", "@"));
  }
}
