package dev.mallard.testnet.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the constants which the docs refer to survive moves and renames. */
final class DocReferencesTest {
  private static final Path DOCS = SpecMapTest.ROOT.resolve("docs");
  private static final Pattern CONSTANT = Pattern.compile("\\b[A-Z]+(?:_[A-Z]+)+\\b");

  @Test
  void everyContractLimitIsASolidityConstant() throws IOException {
    String page = Files.readString(DOCS.resolve("reference/LIMITS.md"));
    String section =
        page.substring(page.indexOf("## Contracts"), page.indexOf("## Demo and test networks"));
    assertEquals(Set.of(), unknownConstants(section, ".sol", "contracts-abi"));
  }

  @Test
  void everyNodeLimitIsAJavaConstant() throws IOException {
    String page = Files.readString(DOCS.resolve("reference/LIMITS.md"));
    String sections = page.substring(0, page.indexOf("## Contracts"));
    assertEquals(
        Set.of(),
        unknownConstants(
            sections,
            ".java",
            "bridge-node",
            "bridge-node/picsou",
            "chain-connectors",
            "stake-registry"));
  }

  /** Returns the constants that the text names, and that no main source of the modules has. */
  private static Set<String> unknownConstants(String text, String suffix, String... modules)
      throws IOException {
    Set<String> unknown = constantsIn(text);
    assertFalse(unknown.isEmpty());
    for (String module : modules) {
      for (Path source : filesBelow(SpecMapTest.ROOT.resolve(module + "/src/main"), suffix)) {
        unknown.removeAll(constantsIn(Files.readString(source)));
      }
    }
    return unknown;
  }

  private static Set<String> constantsIn(String text) {
    return new HashSet<>(CONSTANT.matcher(text).results().map(MatchResult::group).toList());
  }

  private static List<Path> filesBelow(Path folder, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }
}
