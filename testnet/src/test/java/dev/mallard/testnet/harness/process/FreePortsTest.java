package dev.mallard.testnet.harness.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an allocated port stays free until its server starts. */
final class FreePortsTest {
  /** The start of Linux's ephemeral port range. Other systems start higher. */
  private static final int FIRST_EPHEMERAL = 32_768;

  @Test
  void noPortIsEphemeralOrHandedOutTwice() throws IOException {
    Set<Integer> seen = new HashSet<>();
    for (int network = 0; network < 40; network++) {
      for (int port : FreePorts.pick(16)) {
        assertTrue(port < FIRST_EPHEMERAL, port + " is ephemeral");
        assertTrue(seen.add(port), port + " was handed out twice");
      }
    }
    assertEquals(40 * 16, seen.size());
  }

  @Test
  void aPortInUseIsSkipped(@TempDir Path temp) throws IOException {
    int used = FreePorts.range(8) + 1;
    try (ServerSocket _ = new ServerSocket(used, 1, InetAddress.getLoopbackAddress())) {
      assertEquals(used + 1, FreePorts.range(4, cursorAt(temp, used - 1)));
    }
  }

  @Test
  void aRangeDoesNotCrossTheEnd(@TempDir Path temp) throws IOException {
    int first = FreePorts.range(4, cursorAt(temp, 31_998));
    assertTrue(first >= 20_000 && first < 31_000, () -> "starts at " + first);
  }

  @Test
  void aCursorThatIsALinkIsNotFollowed(@TempDir Path temp) throws IOException {
    Path target = temp.resolve("target");
    int first = FreePorts.range(1, Files.createSymbolicLink(temp.resolve("cursor"), target));
    assertTrue(first >= 20_000 && first < FIRST_EPHEMERAL, () -> "starts at " + first);
    assertFalse(Files.exists(target));
  }

  private static Path cursorAt(Path folder, int port) throws IOException {
    return Files.write(folder.resolve("cursor"), ByteBuffer.allocate(4).putInt(port).array());
  }
}
