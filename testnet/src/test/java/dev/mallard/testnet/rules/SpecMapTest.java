package dev.mallard.testnet.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that every clause of docs/internals/PROTOCOL.md is cited by code that implements it and by
 * a test that exercises it, and that the docs link each clause tag to its clause.
 */
final class SpecMapTest {
  private static final Pattern CLAUSE =
      Pattern.compile("^- (?:<a [^>]*></a>)?\\*\\*\\[([A-Z]+[0-9]*-[0-9]+)]");
  private static final Pattern MENTION = Pattern.compile("\\[([A-Z]+[0-9]*-[0-9]+)]");
  private static final Pattern TEST_TAG = Pattern.compile("@Tag\\(\"([A-Z]+[0-9]*-[0-9]+)\"\\)");
  static final Path ROOT = findRoot();
  private static final Path PROTOCOL = ROOT.resolve("docs/internals/PROTOCOL.md");

  /**
   * The number of clauses in docs/internals/PROTOCOL.md for each tag prefix. The clauses with one
   * prefix are numbered from 1, without gaps.
   */
  private static final Map<String, Integer> CLAUSES_BY_GROUP =
      Map.ofEntries(
          Map.entry("G", 7),
          Map.entry("OUT", 6),
          Map.entry("CERT", 5),
          Map.entry("SCHED", 5),
          Map.entry("SEND", 3),
          Map.entry("RECV", 3),
          Map.entry("ACK", 3),
          Map.entry("QUACK", 3),
          Map.entry("LOSS", 3),
          Map.entry("FLOW", 4),
          Map.entry("GC", 3),
          Map.entry("CATCH", 3),
          Map.entry("DLV", 6),
          Map.entry("EPOCH", 10),
          Map.entry("AVM", 8),
          Map.entry("LOG", 2),
          Map.entry("WIRE", 1));

  @Test
  void theProtocolHasTheClausesOfTheDesign() {
    List<String> expected = new ArrayList<>();
    CLAUSES_BY_GROUP.forEach((group, count) ->
        IntStream.rangeClosed(1, count).forEach(number -> expected.add(group + "-" + number)));
    assertEquals(expected.stream().sorted().toList(), definitions().stream().sorted().toList());
  }

  @Test
  void everyClauseIsClaimedByCode() {
    assertEquals(
        Set.of(), missing(find(SpecMapTest::isMainSource, MENTION)), "clauses that no code names");
  }

  @Test
  void everyClauseIsExercisedByATest() {
    Set<String> tested = find(SpecMapTest::isJavaTest, TEST_TAG);
    tested.addAll(find(SpecMapTest::isSolidityTest, MENTION));
    tested.addAll(find(SpecMapTest::isPythonTest, MENTION));
    assertEquals(Set.of(), missing(tested), "clauses that no test names");
  }

  @Test
  void codeNamesNoClauseThatDoesNotExist() {
    Set<String> known = clauses();
    Set<String> unknown = find(SpecMapTest::isSource, MENTION);
    unknown.addAll(find(SpecMapTest::isJavaTest, TEST_TAG));
    unknown.removeAll(known);
    assertEquals(Set.of(), unknown, "tags that PROTOCOL.md does not define");
  }

  @Test
  void everyClauseHasItsAnchor() {
    String page = read(PROTOCOL);
    assertEquals(
        List.of(),
        clauses().stream()
            .filter(tag -> !page.contains("<a id=\"" + anchor(tag) + "\"></a>**[" + tag + "]"))
            .toList());
  }

  @Test
  void everyTagInTheDocsLinksToItsClause() throws IOException {
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      assertEquals(
          List.of(),
          Stream.concat(top, docs)
              .filter(file -> file.toString().endsWith(".md"))
              .flatMap(page ->
                  unlinkedTags(page, read(page)).stream()
                      .map(tag -> ROOT.relativize(page) + ": " + tag))
              .toList(),
          "name an existing clause, in the form [OUT-3](PROTOCOL.md#out-3)");
    }
  }

  @Test
  void bareMisdirectedAndUnknownTagsAreFound() {
    String text =
        """
        G-1, [G-2], [G-3](../internals/PROTOCOL.md#g-4), [G-4](PROTOCOL.md#g-4), [UNKNOWN](../internals/PROTOCOL.md#g-99)
        [G-5](../internals/PROTOCOL.md#g-5), `G-6`, ERC-20
        """;
    assertEquals(
        List.of("G-1", "G-2", "G-3", "G-4", "G-99"),
        unlinkedTags(ROOT.resolve("docs/adr/example.md"), text.replace("UNKNOWN", "G-99")));
  }

  /** Returns the tags outside code that are not a link to an existing clause of that name. */
  private static List<String> unlinkedTags(Path page, String text) {
    Set<String> known = clauses();
    String path =
        page.equals(PROTOCOL)
            ? ""
            : page.getParent().relativize(PROTOCOL).toString().replace('\\', '/');
    String prose = text.replaceAll("(?s)```.*?```|`[^`]*`", " ");
    for (String tag : known) {
      prose = prose.replace("[" + tag + "](" + path + "#" + anchor(tag) + ")", " ");
    }
    return Pattern.compile("\\b(?:" + String.join("|", CLAUSES_BY_GROUP.keySet()) + ")-[0-9]+\\b")
        .matcher(prose)
        .results()
        .map(MatchResult::group)
        .toList();
  }

  private static String anchor(String tag) {
    return tag.toLowerCase(Locale.ROOT);
  }

  private static Set<String> missing(Set<String> present) {
    Set<String> missing = clauses();
    missing.removeAll(present);
    return missing;
  }

  private static Set<String> clauses() {
    return new TreeSet<>(definitions());
  }

  /**
   * Returns the tags of the clauses that docs/internals/PROTOCOL.md defines, including duplicates.
   */
  private static List<String> definitions() {
    List<String> tags = new ArrayList<>();
    for (String line : read(PROTOCOL).split("\n", -1)) {
      Matcher matcher = CLAUSE.matcher(line);
      if (matcher.find()) {
        tags.add(matcher.group(1));
      }
    }
    return tags;
  }

  private static Set<String> find(Predicate<String> files, Pattern pattern) {
    Set<String> tags = new TreeSet<>();
    try (Stream<Path> tree = Files.walk(ROOT)) {
      tree.filter(Files::isRegularFile)
          .filter(path -> files.test(ROOT.relativize(path).toString().replace('\\', '/')))
          .forEach(path -> {
            Matcher matcher = pattern.matcher(read(path));
            while (matcher.find()) {
              tags.add(matcher.group(1));
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return tags;
  }

  /**
   * Returns whether the path is a Java, Solidity, Go or Python source file, in the main or test
   * code of any module.
   */
  private static boolean isSource(String path) {
    return path.contains("/src/")
        && !isBuildOutput(path)
        && Stream.of(".java", ".sol", ".go", ".py").anyMatch(path::endsWith);
  }

  private static boolean isMainSource(String path) {
    return (path.contains("/src/main/java/") && path.endsWith(".java"))
        || (isSolidity(path) && path.contains("/src/main/"))
        || (path.startsWith("contracts-abi/src/main/") && path.endsWith(".py"));
  }

  private static boolean isPythonTest(String path) {
    return path.startsWith("contracts-abi/src/test/") && path.endsWith(".py");
  }

  private static boolean isJavaTest(String path) {
    return path.contains("/src/test/java/") && path.endsWith(".java");
  }

  private static boolean isSolidityTest(String path) {
    return isSolidity(path) && path.endsWith(".t.sol");
  }

  private static boolean isSolidity(String path) {
    return path.startsWith("contracts-abi/") && !isBuildOutput(path) && path.endsWith(".sol");
  }

  private static boolean isBuildOutput(String path) {
    return path.contains("node_modules") || path.startsWith("target/") || path.contains("/target/");
  }

  private static String read(Path path) {
    try {
      return Files.readString(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path findRoot() {
    Path folder = Path.of("").toAbsolutePath();
    while (folder != null && !Files.exists(folder.resolve("docs/internals/PROTOCOL.md"))) {
      folder = folder.getParent();
    }
    return java.util.Objects.requireNonNull(folder, "run this test inside the repository");
  }
}
