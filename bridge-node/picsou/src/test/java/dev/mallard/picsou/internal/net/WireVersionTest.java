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
import dev.mallard.picsou.internal.wire.PeerMessage.StatusRequest;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that peers connect only if they have a wire version in common. */
@Tag("WIRE-1")
class WireVersionTest {
  private static final StreamId STREAM = new StreamId(NetworkFixture.RSM, NetworkFixture.OTHER_RSM);
  private static final PeerMessage REQUEST = new StatusRequest(STREAM, 1);

  private final NetworkFixture fixture = new NetworkFixture(3);
  private final FakeListener listener = new FakeListener();
  private final PeerNetwork network = fixture.start(1, listener);

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void twoCurrentNodesConnect() {
    PeerNetwork other = fixture.start(0, new FakeListener());

    awaitUp();
    assertEquals(Release.version(), status().release());
    waitFor("the other agrees", () -> other.send(id(1), REQUEST));
    waitFor("it arrives", () -> listener.count() == 1);
  }

  @ParameterizedTest
  @CsvSource({"9, 13, 0.5.0", "13, 16, 7.0.0-rc.1"})
  void aPeerWithACommonVersionIsUpAfterItsOffer(int lowest, int highest, String release)
      throws IOException {
    try (RawPeer peer = afterHello()) {
      assertEquals(
          new DecodedFrame.Decoded(List.of(VersionOffer.own())),
          new FrameCodec(WireLimits.defaults()).decode(Bytes.wrap(peer.readFrame())));
      assertFalse(network.send(id(0), REQUEST));

      peer.send(List.of(new VersionOffer(lowest, highest, release)));
      awaitUp();
      assertEquals(release, status().release());
      assertTrue(network.send(id(0), REQUEST));
    }
  }

  @ParameterizedTest
  @CsvSource({"9, 12, 0.3.0, upgrade the peer", "200, 201, 99.0.0, upgrade this node"})
  void aPeerWithoutACommonVersionIsRefusedWithoutAFault(
      int lowest, int highest, String release, String remedy) throws IOException {
    assertRefused(
        new VersionOffer(lowest, highest, release),
        release + " with wire versions " + lowest + " to " + highest + ", this node 13: " + remedy);
    assertEquals(release, status().release());
  }

  @Test
  void aPeerThatOffersNothingIsRefusedWithoutAFault() throws IOException {
    assertRefused(new PeerMessage.Ping(), "offers no wire version");
  }

  @Test
  void aLargeFrameInPlaceOfTheOfferIsNoFault() throws IOException {
    int bytes = WireLimits.defaults().helloFrameBytesMax();
    assertRefused(NetworkFixture.messages(1).bundle(1, bytes), "offers no wire version");
  }

  private void assertRefused(PeerMessage first, String error) throws IOException {
    try (RawPeer peer = afterHello()) {
      peer.send(List.of(first));
      peer.awaitClosed();
    }

    waitFor(() -> status().toString(), () -> status().lastError().contains(error));
    assertEquals(0, status().wireVersion());
    assertEquals(List.of(), listener.events());
    assertEquals(0, listener.count());
    assertEquals(Map.of(), NetworkFixture.faults(network));
  }

  private RawPeer afterHello() throws IOException {
    return RawPeer.authenticated(fixture.port(1), fixture.identity(0), fixture.hello(0, 1));
  }

  private void awaitUp() {
    waitFor(() -> status().toString(), () -> status().wireVersion() == WireFormat.VERSION);
  }

  private PeerStatus status() {
    return network.statuses().stream()
        .filter(status -> status.id().equals(id(0)))
        .findFirst()
        .orElseThrow();
  }
}
