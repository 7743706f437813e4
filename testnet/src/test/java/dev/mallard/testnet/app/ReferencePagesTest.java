package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class ReferencePagesTest {
  private static void assertCurrent(String name, String generated) throws IOException {
    assertIterableEquals(
        generated.lines().toList(),
        Files.readAllLines(Path.of("../docs/reference", name)),
        "docs/reference/" + name + " is stale: run .ci/references");
  }

  @Test
  void commandReferenceIsCurrent() throws IOException {
    assertCurrent("CLI.md", CliReference.page());
  }

  @Test
  void configurationReferenceIsCurrent() throws IOException {
    assertCurrent("CONFIGURATION.md", ConfigReference.page());
  }

  @Test
  void configurationReferenceHasEveryKey() throws IOException {
    String page = ConfigReference.page();
    for (String key : ConfigFile.keys()) {
      assertTrue(page.contains("\n| `" + key + "` |"), key + " is undocumented");
    }
  }
}
