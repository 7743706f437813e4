package dev.mallard.picsou.internal.net;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.picsou.internal.wire.DecodedFrame;
import dev.mallard.picsou.internal.wire.FrameCodec;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.PeerMessage.AskMessage;
import dev.mallard.picsou.internal.wire.PeerMessage.VersionOffer;
import dev.mallard.picsou.internal.wire.Release;
import dev.mallard.picsou.internal.wire.WireFormat;
import dev.mallard.picsou.internal.wire.WireLimits;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that peers agree on the highest wire version that both support. */
@Tag("WIRE-1")
class WireVersionTest {
  private static final StreamId STREAM = new StreamId(NetworkFixture.RSM, NetworkFixture.OTHER_RSM);
  private static final PeerMessage OF_VERSION_9 = new AskMessage(STREAM, 1);
  private static final PeerMessage OF_VERSION_10 =
      new AskMessage(STREAM, AskMessage.CHECKPOINT_BASE + 1);

  private final NetworkFixture fixture = new NetworkFixture(3);
  private final FakeListener listener = new FakeListener();
  private final PeerNetwork network = fixture.start(1, listener);

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void twoCurrentNodesUseTheHighestVersion() {
    PeerNetwork other = fixture.start(0, new FakeListener());

    awaitVersion(WireFormat.VERSION_MAX);
    assertEquals(WireFormat.VERSION_MAX, network.wireVersion(id(0)));
    assertEquals(WireFormat.VERSION_MIN, network.wireVersion(id(2)), "not connected");
    assertEquals(Release.version(), status().release());
    waitFor("the other agrees", () -> other.send(id(1), OF_VERSION_10));
    waitFor("it arrives", () -> listener.count() == 1);
  }

  @Test
  void aPeerThatOffersNothingIsSentOnlyVersion9() throws IOException {
    try (RawPeer released = fixture.authenticatedPeer(0, 1)) {
      assertEquals(
          new DecodedFrame.Decoded(List.of(VersionOffer.own())),
          new FrameCodec(WireLimits.defaults()).decode(Bytes.wrap(released.readFrame())));
      awaitVersion(9);

      assertEquals("", status().release());
      assertEquals(9, network.wireVersion(id(0)));
      assertTrue(network.send(id(0), OF_VERSION_9));
      assertFalse(network.send(id(0), OF_VERSION_10));
    }
  }

  @Test
  void aNewerPeerUsesThisNodesHighestVersion() throws IOException {
    try (RawPeer newer = fixture.authenticatedPeer(0, 1)) {
      newer.send(List.of(new VersionOffer(9, WireFormat.VERSION_MAX + 3, "7.0.0-rc.1")));

      awaitVersion(WireFormat.VERSION_MAX);
      assertEquals("7.0.0-rc.1", status().release());
    }
  }

  @Test
  void aPeerThatRollsBackIsSentVersion9Again() throws IOException {
    try (RawPeer upgraded = fixture.authenticatedPeer(0, 1)) {
      upgraded.send(List.of(VersionOffer.own()));
      awaitVersion(WireFormat.VERSION_MAX);
    }
    try (RawPeer _ = fixture.authenticatedPeer(0, 1)) {
      awaitVersion(9);
      assertEquals("", status().release());
      assertFalse(network.send(id(0), OF_VERSION_10));
    }
  }

  @Test
  void aPeerWithoutACommonVersionIsRefusedWithoutAFault() throws IOException {
    try (RawPeer future = fixture.authenticatedPeer(0, 1)) {
      future.send(List.of(new VersionOffer(200, 201, "99.0.0"), OF_VERSION_9));
      future.awaitClosed();
    }

    waitFor(
        () -> status().toString(),
        () -> status().lastError().contains("99.0.0 with wire versions 200 to 201"));
    assertEquals(0, status().wireVersion());
    assertEquals(0, listener.count());
    assertEquals(Map.of(), NetworkFixture.faults(network));
  }

  private void awaitVersion(int version) {
    waitFor(() -> status().toString(), () -> status().wireVersion() == version);
  }

  private PeerStatus status() {
    return network.statuses().stream()
        .filter(status -> status.id().equals(id(0)))
        .findFirst()
        .orElseThrow();
  }
}
