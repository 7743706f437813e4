package dev.mallard.picsou.internal.net.connection;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.net.FakeListener;
import dev.mallard.picsou.internal.net.NetworkFixture;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.RawPeer;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.wire.FrameCodec;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.WireLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a node whose peers begin more large frames than fit into its 4 MiB for partial frames. */
@Tag("G-4")
class PartialFramesTest {
  private static final int NODE = 10;

  private final NetworkFixture fixture = new NetworkFixture(NODE + 2);
  private final FakeListener listener = new FakeListener();
  private final List<RawPeer> peers = new ArrayList<>();
  private final ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor();

  @AfterEach
  void close() throws IOException {
    senders.shutdownNow();
    fixture.close();
    for (RawPeer peer : peers) {
      peer.close();
    }
  }

  @Test
  void correctPeersWaitAndStayConnected() throws IOException {
    start(600_000);
    PeerMessage large = NetworkFixture.messages(1).bundle(1, 1_000_000);
    Bytes frame =
        Bytes.concatenate(new FrameCodec(WireLimits.defaults()).encode(List.of(large)).parts());
    CountDownLatch finish = new CountDownLatch(1);
    for (int i = 0; i < 9; i++) {
      RawPeer peer = connect(i);
      var _ =
          senders.submit(() -> {
            peer.sendBytes(frame.slice(0, 600_000).toArray());
            finish.await();
            peer.sendBytes(frame.slice(600_000).toArray());
            peer.send(List.of(large));
            return peer;
          });
    }
    waitFor(
        "five frames do not fit", () -> fixture.unreadSockets() == 5 || !disconnects().isEmpty());
    assertEquals(List.of(), disconnects());

    connect(9).sendByteByByte(List.of(NetworkFixture.messages(1).bundle(1, 100)));
    waitFor("a small frame passes", () -> listener.count() == 1);
    listener.hold();
    finish.countDown();
    waitFor("unprocessed messages pause reading too", () -> listener.count() >= 3);
    listener.release();

    waitFor("all frames arrive", () -> listener.count() == 19);
    for (int i = 0; i < 9; i++) {
      assertEquals(List.of(large, large), listener.messages(id(i)));
    }
    assertEquals(List.of(), disconnects());
  }

  @Test
  void aStalledFrameGivesWayToAWaitingOne() throws IOException {
    PeerNetwork network = start(6_000);
    byte[] beginning = ByteBuffer.allocate(100).putInt(0, 4 << 20).array();

    connect(0).sendBytes(beginning);
    connect(1).sendBytes(beginning);

    waitFor(
        "one is closed, and the other is read",
        () -> !disconnects().isEmpty() && fixture.unreadSockets() == 0);
    waitFor(
        "the reason is reported",
        () -> network.statuses().stream().anyMatch(peer -> peer.lastError().contains("stalled")));
    assertTrue(NetworkFixture.faults(network).isEmpty());
  }

  @Test
  void aPeerCannotReserveMoreByOpeningDiscoveryConnections() throws IOException {
    start(600_000);
    CountDownLatch closed = new CountDownLatch(2);

    for (int i = 0; i < 3; i++) {
      // The peer with the larger id dials only to exchange contacts.
      RawPeer visitor = connect(NODE + 1);
      visitor.sendBytes(ByteBuffer.allocate(100).putInt(0, 4 << 20).array());
      senders.execute(() -> {
        visitor.awaitClosed();
        closed.countDown();
      });
    }

    waitFor("two are closed or wait", () -> closed.getCount() == 0 || fixture.unreadSockets() > 0);
    assertEquals(0, closed.getCount());
    assertEquals(List.of(), listener.events());
  }

  private PeerNetwork start(int partialFrameMillis) {
    NetLimits limits = NetworkFixture.limits().withMemoryLimits(64 << 20, 4 << 20);
    return fixture.start(
        NODE,
        new NetLimits(
            limits.wire(),
            new NetLimits.Deadlines(60_000, 60_000, 60_000, partialFrameMillis, 20_000, 60_000, 50),
            limits.admission(),
            limits.outbound(),
            limits.inbound(),
            limits.retry()),
        listener);
  }

  private RawPeer connect(int number) throws IOException {
    peers.add(fixture.authenticatedPeer(number, NODE));
    return peers.getLast();
  }

  private List<String> disconnects() {
    return listener.events().stream().filter(event -> event.startsWith("down")).toList();
  }
}
