package dev.mallard.picsou.internal.net;

import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.wire.PeerMessage.VersionOffer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests peers that lose the right to connect between their Hello and their version offer. */
class LateOfferTest {
  @AutoClose private final NetworkFixture fixture = new NetworkFixture(3);
  private final FakeListener listener = new FakeListener();
  private final PeerNetwork network = fixture.start(2, withLongBans(), listener);

  @Test
  @Tag("RECV-1")
  void aBannedPeerIsRefused() throws IOException {
    assertRefusedAfter(() -> network.onFault(id(0), PeerFault.BAD_FRAME));
  }

  @Test
  void aRemovedPeerIsRefused() throws IOException {
    assertRefusedAfter(() -> network.removeChain(NetworkFixture.RSM));
  }

  private void assertRefusedAfter(Runnable change) throws IOException {
    try (RawPeer peer =
        RawPeer.authenticated(fixture.port(2), fixture.identity(0), fixture.hello(0, 2))) {
      peer.readFrame(); // The node's own offer shows that it has accepted the Hello.
      change.run();
      peer.send(List.of(VersionOffer.own()));
      peer.awaitClosed();
    }
    assertEquals(List.of(), listener.events());
  }

  private static NetLimits withLongBans() {
    NetLimits usual = NetworkFixture.limits();
    return new NetLimits(
        usual.wire(),
        usual.deadlines(),
        usual.admission(),
        usual.outbound(),
        usual.inbound(),
        new NetLimits.Retry(20, 200, 1_000, 600_000, 600_000));
  }
}
