package dev.mallard.testnet.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that every guarantee names a test, and that the test exists. A guarantee is a line of
 * docs/reference/SECURITY.md that contains "cannot", or a row under "Invariants" in
 * docs/reference/CONTRACTS.md.
 */
final class SecurityPageTest {
  private static final Path PAGE = Path.of("../docs/reference/SECURITY.md");
  private static final Path AUDITORS_PAGE = Path.of("../docs/reference/CONTRACTS.md");
  private static final Pattern FORGE_TEST =
      Pattern.compile("`((?:test|testFuzz|invariant|check)_\\w+)`");

  @Test
  void everyGuaranteeNamesATest() throws IOException {
    List<String> guarantees =
        Files.readAllLines(PAGE).stream().filter(line -> line.contains("cannot")).toList();
    assertFalse(guarantees.isEmpty());
    assertEquals(
        List.of(), guarantees.stream().filter(line -> !FORGE_TEST.matcher(line).find()).toList());
  }

  @Test
  void everyInvariantNamesATest() throws IOException {
    List<String> rows =
        Files.readAllLines(AUDITORS_PAGE).stream()
            .dropWhile(line -> !line.equals("## Invariants"))
            .filter(line -> line.startsWith("| ") && !line.equals("| invariant | test |"))
            .toList();
    assertFalse(rows.isEmpty());
    assertEquals(List.of(), rows.stream().filter(row -> !FORGE_TEST.matcher(row).find()).toList());
  }

  @Test
  void everyNamedTestExists() throws IOException {
    StringBuilder sources = new StringBuilder();
    try (Stream<Path> files = Files.walk(Path.of("../contracts-abi/src/test"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".sol")).toList()) {
        sources.append(Files.readString(file));
      }
    }
    List<String> missing =
        FORGE_TEST
            .matcher(Files.readString(PAGE) + Files.readString(AUDITORS_PAGE))
            .results()
            .map(found -> found.group(1))
            .filter(name -> sources.indexOf("function " + name + "(") < 0)
            .toList();
    assertEquals(List.of(), missing);
  }
}
