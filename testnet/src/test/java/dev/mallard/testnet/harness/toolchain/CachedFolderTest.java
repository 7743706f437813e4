package dev.mallard.testnet.harness.toolchain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CachedFolderTest {
  @TempDir private Path temp = Path.of("");

  private Path fillFolder(String source, String script) throws IOException {
    Path file = Files.writeString(temp.resolve("source"), source);
    return new CachedFolder(
            "it", "making it", List.of(file), List.of(List.of("sh", "-c", script)), "get a tool")
        .ensureFilled(temp.resolve("cache"), step -> {}, process -> {});
  }

  @Test
  void theFolderIsRebuiltOnlyWhenASourceChanges() throws IOException {
    assertEquals("one", Files.readString(fillFolder("one", "cp source made").resolve("made")));
    assertEquals("one", Files.readString(fillFolder("one", "exit 1").resolve("made")));
    assertEquals("two", Files.readString(fillFolder("two", "cp source made").resolve("made")));
  }

  @Test
  void aFailedBuildIsReportedAndItsOutputDiscarded() throws IOException {
    String message =
        assertThrows(
                StartFailedException.class,
                () -> fillFolder("one", "touch half; echo broken; exit 1"))
            .getMessage();
    assertTrue(message.contains("get a tool") && message.endsWith("broken"), message);
    assertFalse(Files.exists(fillFolder("one", "true").resolve("half")));
  }
}
