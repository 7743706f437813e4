package dev.mallard.picsou.internal.net;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.tls.TlsEngine;
import dev.mallard.picsou.internal.wire.PeerMessage;
import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that a client that cannot authenticate as a peer learns nothing and uses few resources.
 */
@Tag("system")
class UnauthenticatedClientsTest {
  private final NetworkFixture fixture = new NetworkFixture(3);
  private final FakeListener listener = new FakeListener();

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest
  @EnumSource
  void anUnknownKeyIsRefused(TlsEngine engine) throws IOException {
    PeerNetwork network = startListening(engine);

    NetworkFixture outsiders = new NetworkFixture(12);
    try (outsiders;
        RawPeer outsider = RawPeer.tls(fixture.port(1), outsiders.identity(11))) {
      outsider.send(List.of(outsiders.hello(11, 1)));
      outsider.awaitClosed();
    }

    assertRefused(network);
  }

  @ParameterizedTest
  @EnumSource
  void aClientWithoutCertificateIsRefused(TlsEngine engine) throws IOException {
    PeerNetwork network = startListening(engine);

    try (RawPeer anonymous = RawPeer.tls(fixture.port(1), null)) {
      anonymous.awaitClosed();
    } catch (IOException refusedDuringHandshake) {
      // The node may refuse the client during the TLS handshake or after it.
    }

    assertRefused(network);
  }

  @ParameterizedTest
  @EnumSource
  void plainTextIsRefused(TlsEngine engine) throws IOException {
    PeerNetwork network = startListening(engine);

    try (RawPeer browser = RawPeer.plain(fixture.port(1))) {
      browser.sendBytes("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      browser.awaitClosed();
    }

    assertRefused(network);
  }

  @Test
  void aDialFromAPeerWithALargerIdOnlyExchangesContacts() throws IOException {
    PeerNetwork network = startListening(TlsEngine.best());

    try (RawPeer larger = fixture.authenticatedPeer(2, 1)) {
      larger.readFrame();
      larger.send(List.of(new PeerMessage.ContactsMessage(List.of())));
      larger.awaitClosed();
    }

    assertFalse(network.isConnected(id(2)));
    assertEquals(List.of(), listener.events());
    assertEquals(Map.of(), NetworkFixture.faults(network));
  }

  /**
   * The unauthenticated clients connect from 127.0.0.2 to 127.0.0.5. The registry lists the peers
   * at 127.0.0.1.
   */
  @Test
  @Tag("G-4")
  void idleConnectionsDoNotLockPeersOut() throws IOException {
    NetLimits longTimeouts =
        new NetLimits(
            NetworkFixture.limits().wire(),
            new NetLimits.Deadlines(60_000, 60_000, 60_000, 60_000, 20_000, 60_000, 50),
            new NetLimits.Admission(20, 1000),
            NetworkFixture.limits().outbound(),
            NetworkFixture.limits().inbound(),
            NetworkFixture.limits().retry());
    PeerNetwork network = fixture.start(1, longTimeouts, listener);
    List<RawPeer> silent = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      silent.add(RawPeer.from("127.0.0." + (2 + i % 4), fixture.port(1)));
    }
    waitFor("the older half was evicted", () -> network.refusedConnections() >= 20);

    PeerNetwork honest = fixture.start(0, new FakeListener());
    waitFor(() -> honest.statuses().toString(), () -> honest.isConnected(id(1)));
    assertEquals(
        21,
        network.refusedConnections(),
        "the oldest unauthenticated client was evicted for the peer");
    for (RawPeer peer : silent) {
      peer.close();
    }
  }

  @Test
  void aClientEvictedAfterTlsIsCountedOnce() throws IOException {
    NetLimits oneSlot =
        new NetLimits(
            NetworkFixture.limits().wire(),
            new NetLimits.Deadlines(60_000, 60_000, 60_000, 60_000, 20_000, 60_000, 50),
            new NetLimits.Admission(1, 1000),
            NetworkFixture.limits().outbound(),
            NetworkFixture.limits().inbound(),
            NetworkFixture.limits().retry());
    PeerNetwork network = fixture.start(2, oneSlot, listener);

    try (RawPeer evicted = RawPeer.tls(fixture.port(2), fixture.identity(0))) {
      waitFor("the TLS handshake is complete", () -> network.traffic().handshakes() == 1);
      Channel accepted = fixture.sockets().getFirst();
      try (RawPeer _ = RawPeer.plain(fixture.port(2))) {
        evicted.awaitClosed();
        waitFor("the socket is deregistered", () -> !accepted.isRegistered());
        // This task runs after the socket's close handler.
        Future<Long> refused = accepted.eventLoop().submit(network::refusedConnections);
        waitFor("the close handler has run", refused::isDone);
        assertEquals(1, refused.resultNow());
      }
    }
  }

  @Test
  void anIdleConnectionTimesOut() throws IOException {
    NetLimits shortTimeouts =
        new NetLimits(
            NetworkFixture.limits().wire(),
            new NetLimits.Deadlines(2_000, 300, 300, 300, 2_000, 6_000, 20),
            NetworkFixture.limits().admission(),
            NetworkFixture.limits().outbound(),
            NetworkFixture.limits().inbound(),
            NetworkFixture.limits().retry());
    fixture.start(1, shortTimeouts, listener);

    try (RawPeer silent = RawPeer.plain(fixture.port(1))) {
      silent.awaitClosed();
    }
  }

  private PeerNetwork startListening(TlsEngine engine) {
    return NetworkFixture.start(fixture.network(1, NetworkFixture.limits(), listener, engine));
  }

  private void assertRefused(PeerNetwork network) {
    waitFor("refused", () -> network.refusedConnections() >= 1);
    assertFalse(network.isConnected(id(0)));
    assertEquals(List.of(), listener.events());
    assertEquals(Map.of(), NetworkFixture.faults(network));
  }
}
