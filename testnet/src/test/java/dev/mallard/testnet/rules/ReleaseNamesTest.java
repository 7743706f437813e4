package dev.mallard.testnet.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that the docs name releases by version. */
final class ReleaseNamesTest {
  private static final String UPGRADING = "docs/operate/UPGRADING.md";
  private static final Pattern TABLE = Pattern.compile("(?m)^\\| Release \\| Commit .*(\\n\\|.*)+");

  /** Matches a short or full commit id, but no number, address, checksum or shortened hash. */
  private static final Pattern COMMIT =
      Pattern.compile(
          "(?<![\\w=…])(?!ed25519)(?=\\d*[a-f])(?=[a-f]*\\d)([0-9a-f]{7,12}|[0-9a-f]{40})(?![\\w…])");

  private static final Pattern NAMED_BY_COMMAND =
      Pattern.compile(
          "(?i)\\b(version|release|program)s?\\s+(that\\s+ha(s|ve)|with|without)\\s+`mallard[^`]*`");

  @Test
  void commitIdsAppearOnlyInTheTableOfReleases() throws IOException {
    Map<String, String> pages = MarkdownPages.all();
    assertFalse(matches(pages, COMMIT).isEmpty());
    pages.put(UPGRADING, TABLE.matcher(pages.get(UPGRADING)).replaceFirst(""));
    assertEquals(List.of(), matches(pages, COMMIT));
  }

  @Test
  void noReleaseIsNamedByOneOfItsCommands() throws IOException {
    assertEquals(List.of(), matches(MarkdownPages.all(), NAMED_BY_COMMAND));
  }

  private static List<String> matches(Map<String, String> pages, Pattern pattern) {
    return pages.entrySet().stream()
        .flatMap(page ->
            pattern
                .matcher(page.getValue())
                .results()
                .map(match -> page.getKey() + ": " + match.group()))
        .distinct()
        .toList();
  }
}
