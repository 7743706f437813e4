package dev.mallard.picsou.internal.net.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.mallard.picsou.internal.net.NetworkFixture;
import dev.mallard.picsou.internal.net.RawPeer;
import dev.mallard.picsou.internal.net.connection.PeerListener;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("G-4")
class AcceptLimitTest {
  private static final UnixOperatingSystemMXBean SYSTEM =
      (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

  /** The number of sockets that Netty accepts in one batch. */
  private static final int BATCH = 16;

  @Test
  void acceptingPausesAtTheSocketLimit() {
    EmbeddedChannel listening = new EmbeddedChannel(new AcceptLimit(() -> 3));
    EmbeddedChannel first = new EmbeddedChannel();
    listening.writeInbound(first, new EmbeddedChannel());
    assertTrue(listening.config().isAutoRead());
    listening.writeInbound(new EmbeddedChannel());
    assertFalse(listening.config().isAutoRead());

    var _ = first.close();
    listening.runPendingTasks();
    assertTrue(listening.config().isAutoRead());
    assertEquals(3, listening.inboundMessages().size(), "accepted sockets are passed on");
  }

  /**
   * A listener that blocks the event loop which handles new connections, to simulate a starved
   * machine.
   */
  private static final class BlockingListener implements PeerListener {
    private final CountDownLatch blocked = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    @Override
    public void onConnected(ReplicaId peer) {
      blocked.countDown();
      try {
        released.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void onMessages(ReplicaId from, List<PeerMessage> messages, Runnable processed) {
      processed.run();
    }

    @Override
    public void onDisconnected(ReplicaId peer) {
      // The test ignores disconnects.
    }
  }

  @Test
  void aFloodUsesFewFileDescriptorsWhileTheEventLoopIsBlocked()
      throws IOException, InterruptedException {
    int open = NetworkFixture.limits().socketsMax(2);
    BlockingListener busy = new BlockingListener();
    List<RawPeer> flood = new ArrayList<>();
    try (NetworkFixture fixture = new NetworkFixture(3);
        RawPeer first = connected(fixture, busy)) {
      assertTrue(busy.blocked.await(30, TimeUnit.SECONDS), "never connected");
      long before = SYSTEM.getOpenFileDescriptorCount();
      for (int i = 0; i < 3 * open; i++) {
        flood.add(RawPeer.plain(fixture.port(1)));
        long accepted = SYSTEM.getOpenFileDescriptorCount() - before - flood.size();
        assertTrue(accepted <= open + 2 * BATCH, accepted + " accepted");
      }
      busy.released.countDown();
      first.readFrame();
      fixture.authenticatedPeer(0, 1).close();
    } finally {
      busy.released.countDown();
      for (RawPeer one : flood) {
        one.close();
      }
    }
  }

  private static RawPeer connected(NetworkFixture fixture, PeerListener listener)
      throws IOException {
    fixture.start(1, listener);
    RawPeer peer = RawPeer.tls(fixture.port(1), fixture.identity(0));
    peer.send(List.of(fixture.hello(0, 1)));
    peer.send(List.of(PeerMessage.VersionOffer.own()));
    return peer;
  }
}
