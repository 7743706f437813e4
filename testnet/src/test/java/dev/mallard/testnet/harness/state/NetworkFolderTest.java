package dev.mallard.testnet.harness.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.process.StartFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkFolderTest {
  @Test
  void aFolderWithUnrelatedFilesIsRefusedAndUnchanged(@TempDir Path root) throws Exception {
    Path unrelated = Files.createDirectories(root.resolve("logs")).resolve("mine.txt");
    Files.writeString(unrelated, "mine");
    assertFalse(new NetworkFolder(root).isAbsentOrEmpty());
    NetworkPlan plan = NetworkPlan.of(new NetworkFolder(root), "1/1");
    StartFailedException refused =
        assertThrows(
            StartFailedException.class,
            () -> NetworkStarter.start(plan, line -> {}, network -> {}));
    assertTrue(String.valueOf(refused.getMessage()).contains("not empty"), refused.getMessage());
    assertEquals("mine", Files.readString(unrelated));
  }

  @Test
  void anEmptyOrAbsentFolderIsUsable(@TempDir Path root) throws Exception {
    assertTrue(new NetworkFolder(root).isAbsentOrEmpty());
    assertTrue(new NetworkFolder(root.resolve("absent")).isAbsentOrEmpty());
  }

  @Test
  void deletingATreeDoesNotFollowLinks(@TempDir Path root) throws Exception {
    Path kept = Files.writeString(Files.createDirectory(root.resolve("kept")).resolve("file"), "");
    Path inner = Files.createDirectories(root.resolve("tree/inner"));
    Files.writeString(inner.resolve("file"), "");
    Files.createSymbolicLink(inner.resolve("link"), kept.getParent());

    NetworkFolder.deleteTree(root.resolve("tree"));
    NetworkFolder.deleteTree(root.resolve("absent"));

    assertFalse(Files.exists(root.resolve("tree")));
    assertTrue(Files.exists(kept));
  }
}
