package dev.mallard.node.reload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReloadSocketTest {
  private static final ReloadResult RESULT =
      new ReloadResult(ReloadResult.Outcome.REFUSED, List.of("one", "twö"));

  @TempDir private Path folder;

  @Test
  void aFolderWithALongPathTakesRequestsOnlyFromItsOwner() throws IOException {
    Path data = folder.resolve("d".repeat(200));
    try (var _ = ReloadSocket.listen(data, () -> RESULT)) {
      assertEquals(Optional.of(RESULT), ReloadSocket.request(data));
      assertEquals(
          PosixFilePermissions.fromString("rwx------"),
          Files.getPosixFilePermissions(data.resolve("control")));
    }
    assertEquals(Optional.empty(), ReloadSocket.request(data));
  }

  @Test
  void theSocketOfAKilledNodeIsNoNodeAndIsReplaced() throws IOException {
    Path file = Files.createDirectory(folder.resolve("control")).resolve("reload.sock");
    ServerSocketChannel.open(StandardProtocolFamily.UNIX)
        .bind(UnixDomainSocketAddress.of(file))
        .close();
    assertEquals(Optional.empty(), ReloadSocket.request(folder));
    try (var _ = ReloadSocket.listen(folder, () -> RESULT)) {
      assertEquals(Optional.of(RESULT), ReloadSocket.request(folder));
    }
  }
}
