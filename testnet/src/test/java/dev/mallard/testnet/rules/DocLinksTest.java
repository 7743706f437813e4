package dev.mallard.testnet.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.fixture.LinkChecker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the repository's links and the tools for them. {@code TarballIT} checks the package's. */
final class DocLinksTest {
  @Test
  void theRepositoryHasNoDeadLink() throws Exception {
    assertEquals("", String.join("\n", LinkChecker.deadLinks(SpecMapTest.ROOT)));
  }

  @Test
  void theCheckerFindsEveryKindOfDeadLink(@TempDir Path folder) throws Exception {
    Path root = Files.createDirectory(folder.resolve("root"));
    Files.writeString(folder.resolve("outside.md"), "");
    Files.writeString(
        root.resolve("b.md"),
        "# From `0.2`\n# Twice\n# Twice\n<a id=\"x\"></a>\n```\n# code\n```\n");
    Files.writeString(
        root.resolve("a.md"),
        """
        [a](b.md#from-02) [b](b.md#twice-1 "title") [c](b.md#x) [d](https://example.org) [word]
        `[code](none)` [two
        lines](gone.md) [![image](gone.png)](b.md#code) <img src="gone.svg">
        [out](../outside.md) [self](#gone) [text][label] [`Name`] [`Defined`]

        [`Defined`]: Gone.java
        """);
    assertEquals(
        List.of(
            "a.md:2: no such file: gone.md",
            "a.md:3: no such anchor: b.md#code",
            "a.md:3: no such file: gone.png",
            "a.md:3: no such file: gone.svg",
            "a.md:4: no such file: ../outside.md",
            "a.md:4: no such anchor: #gone",
            "a.md:4: undefined reference: text",
            "a.md:4: undefined reference: `Name`",
            "a.md:6: no such file: Gone.java"),
        LinkChecker.deadLinks(root));
  }

  @Test
  void theCheckerRefusesAFolderWithoutPages(@TempDir Path folder) {
    assertThrows(IOException.class, () -> LinkChecker.deadLinks(folder));
  }

  @Test
  void packagingFollowsShippedFilesAndNamesTheOthers() throws Exception {
    String script =
        """
        import { relink } from '../bridge-node/src/main/package/docs/relink.mjs';
        const shipped = new Map([['src/a.md', 'a.md'], ['docs/b.md', 'docs/b.md']]);
        process.stdout.write(relink(process.argv[1], 'src/a.md', shipped));
        """;
    String page =
        """
        [b](../docs/b.md#x), [the code](A.java), [`src/c`](c), [`B`], `[a](b)`, ![i](i.png)

        [`B`]: B.java
        """;
    Process node =
        new ProcessBuilder("node", "--input-type=module", "-e", script, page)
            .redirectErrorStream(true)
            .start();
    assertEquals(
        """
        [b](docs/b.md#x), the code (source: `src/A.java`), `src/c`, `B`, `[a](b)`, ![i](i.png)

        - `B`: `src/B.java`
        """,
        new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    assertEquals(0, node.waitFor());
  }
}
