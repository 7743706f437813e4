package dev.mallard.testnet.harness.node;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerSwitchTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @TempDir private Path folder = Path.of("");

  @Test
  void aPartitionClosesOpenAndNewConnectionsUntilItEnds() throws IOException {
    Partition partition = Partition.in(folder);
    PeerSwitch peers = PeerSwitch.watching(partition);
    EmbeddedChannel open = opened(peers);
    assertTrue(open.isOpen());

    partition.begin();
    waitForProcess("the partition to close the open connection", TIMEOUT, () -> !open.isOpen());
    assertFalse(opened(peers).isOpen());

    partition.end();
    waitForProcess("a new connection to stay open", TIMEOUT, () -> opened(peers).isOpen());
  }

  @Test
  void aPartitionOutlivesTheProcess() throws IOException {
    Partition.in(folder).begin();
    assertFalse(opened(PeerSwitch.watching(Partition.in(folder))).isOpen());
  }

  @Test
  void aTimedPartitionExpires() throws IOException {
    Partition partition = Partition.in(folder);
    partition.begin(Duration.ofDays(1));
    assertTrue(partition.isActive());
    partition.begin(Duration.ZERO);
    assertFalse(partition.isActive());
  }

  private static EmbeddedChannel opened(PeerSwitch peers) {
    EmbeddedChannel socket = new EmbeddedChannel();
    peers.onSocket(socket);
    socket.runPendingTasks();
    return socket;
  }
}
