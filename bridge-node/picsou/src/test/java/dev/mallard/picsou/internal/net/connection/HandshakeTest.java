package dev.mallard.picsou.internal.net.connection;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.net.FakeListener;
import dev.mallard.picsou.internal.net.NetworkFixture;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.RawPeer;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.WireFormat;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the Hello handshake: a peer proves its identity with a signature, and a validator that
 * advertises a false address harms only itself.
 */
@Tag("EPOCH-6")
class HandshakeTest {
  private final NetworkFixture fixture = new NetworkFixture(5);
  private final FakeListener listener = new FakeListener();

  @AfterEach
  void close() {
    fixture.close();
  }

  /**
   * Replica 3 registers the endpoint of replica 1 as its own, and replica 4 registers the endpoint
   * of replica 0.
   */
  @Test
  void aCopiedRegistryEndpointDoesNotDisturbOtherPeers() {
    fixture.setEndpoint(3, fixture.endpoint(1));
    fixture.setEndpoint(4, fixture.endpoint(0));
    FakeListener[] listeners = {new FakeListener(), new FakeListener(), new FakeListener()};
    PeerNetwork[] networks = new PeerNetwork[3];
    for (int i = 0; i < 3; i++) {
      networks[i] = fixture.start(i, listeners[i]);
    }

    waitFor(
        () -> networks[0].statuses().toString(),
        () ->
            networks[0].isConnected(id(1))
                && networks[0].isConnected(id(2))
                && networks[1].isConnected(id(2))
                && listeners[1].events().size() >= 2
                && error(networks[0], 3).contains("unexpected node at this address"));
    assertFalse(networks[0].isConnected(id(3)));
    assertFalse(networks[2].isConnected(id(3)));
    assertEquals(
        List.of("up " + id(0), "up " + id(2)), listeners[1].events().stream().sorted().toList());
    assertEquals(Map.of(), NetworkFixture.faults(networks[1]));
  }

  @Test
  void aHelloReplayedWithAnotherTlsKeyIsRefused() throws IOException {
    PeerNetwork network = fixture.start(1, listener);

    try (RawPeer byzantine = RawPeer.tls(fixture.port(1), fixture.identity(0))) {
      byzantine.send(List.of(fixture.hello(2, 1)));
      byzantine.awaitClosed();
    }

    assertEquals(List.of(), listener.events());
    assertFalse(network.isConnected(id(0)));
    assertFalse(network.isConnected(id(2)));
  }

  /**
   * If validator X advertises this node's endpoint as its own, a correct peer that dials X reaches
   * this node, and sends it a Hello addressed to X.
   */
  @Test
  void aHelloForAnotherNodeLeavesTheExistingConnectionUp() throws IOException {
    PeerNetwork network = fixture.start(1, listener);

    try (RawPeer peer = fixture.authenticatedPeer(0, 1)) {
      try (RawPeer misled =
          RawPeer.authenticated(fixture.port(1), fixture.identity(0), fixture.hello(0, 2))) {
        misled.awaitClosed();
      }
      peer.send(List.of(NetworkFixture.messages(1).bundle(1, 10)));
      waitFor("the existing connection still delivers", () -> listener.count() == 1);
    }

    assertTrue(error(network, 0).isEmpty() || !error(network, 0).contains("expects validator"));
  }

  /**
   * The test sends more misdirected Hellos than one peer's connection rate limit allows. A correct
   * peer can send any number of them if another validator has registered this node's address.
   */
  @Test
  void hellosForAnotherNodeDoNotUseUpThePeersConnectionRate() throws IOException {
    fixture.start(1, listener);

    for (int i = 0; i < 30; i++) {
      try (RawPeer misled =
          RawPeer.authenticated(fixture.port(1), fixture.identity(0), fixture.hello(0, 2))) {
        misled.awaitClosed();
      }
    }

    try (RawPeer _ = fixture.authenticatedPeer(0, 1)) {
      waitFor("up", () -> listener.events().contains("up " + id(0)));
    }
  }

  /**
   * Replica 3 registers the endpoint of replica 1, so replica 0 reaches the wrong node when it
   * dials replica 3. After replica 1 shuts down, replica 0 must redial only replica 1.
   */
  @Test
  void aPeerIsNotRedialedSoonAfterTheWrongNodeAnswered() throws IOException {
    fixture.setEndpoint(3, fixture.endpoint(1));
    PeerNetwork caller = fixture.start(0, listener);
    PeerNetwork copied = fixture.start(1, new FakeListener());
    String reason = "unexpected node at this address";
    waitFor(
        () -> caller.statuses().toString(),
        () -> caller.isConnected(id(1)) && error(caller, 3).contains(reason));
    copied.close();

    try (ServerSocket socket =
        new ServerSocket(fixture.port(1), 50, InetAddress.getLoopbackAddress())) {
      for (int calls = 0; calls < 10; calls++) {
        socket.accept().close();
      }
    }

    assertTrue(error(caller, 3).contains(reason), error(caller, 3));
  }

  @Test
  void peersWithDifferentInboxesAreRefusedAndBothReportWhy() {
    PeerNetwork one = fixture.start(0, listener);
    PeerNetwork other =
        fixture.start(
            fixture.options(2, NetworkFixture.limits(), NetworkFixture.signsFor(2)),
            new FakeListener());

    waitFor(
        () -> one.statuses() + " " + other.statuses(),
        () ->
            error(one, 2).contains("wrong chain.inbox or remote.inbox")
                && error(other, 0).contains("wrong chain.inbox or remote.inbox"));
    assertEquals(NetworkFixture.signsFor(2), status(one, 2).signsFor());
    assertEquals(NetworkFixture.SIGNS_FOR, status(other, 0).signsFor());
    assertEquals(List.of(), listener.events());
    assertEquals(Map.of(), NetworkFixture.faults(one));
  }

  @Test
  void aPeerOfAnotherVersionGetsThisNodesVersionAndNoFault() throws IOException {
    PeerNetwork network = fixture.start(1, listener);

    try (RawPeer old = RawPeer.tls(fixture.port(1), fixture.identity(0))) {
      old.send(List.of(new PeerMessage.ForeignHello(2)));
      byte[] response = old.readFrame();
      assertEquals(WireFormat.HELLO_VERSION, response[response.length - 1]);
      old.awaitClosed();
    }

    assertEquals(Map.of(), NetworkFixture.faults(network));
  }

  /**
   * Two nodes that serve different sets of chains still exchange messages about the chains that
   * both serve.
   */
  @Test
  void messagesAboutAChainThatThePeerDoesNotShareAreDropped() {
    List<SigningDomain> more = new ArrayList<>(NetworkFixture.SIGNS_FOR);
    more.add(new SigningDomain(new RsmId(9), NetworkFixture.key(9).address()));
    PeerNetwork one =
        fixture.start(fixture.options(0, NetworkFixture.limits(), more), new FakeListener());
    fixture.start(1, listener);
    waitFor(() -> one.statuses().toString(), () -> one.isConnected(id(1)));

    StreamId sharedStream = new StreamId(NetworkFixture.RSM, NetworkFixture.OTHER_RSM);
    StreamId unsharedStream = new StreamId(NetworkFixture.RSM, new RsmId(9));
    assertFalse(one.send(id(1), new PeerMessage.AnnounceMessage(unsharedStream, 1, 0)));
    assertTrue(one.send(id(1), new PeerMessage.AnnounceMessage(sharedStream, 1, 0)));
    waitFor("only the shared stream's message arrives", () -> listener.count() == 1);
  }

  private static String error(PeerNetwork network, int number) {
    return status(network, number).lastError();
  }

  private static PeerStatus status(PeerNetwork network, int number) {
    return network.statuses().stream()
        .filter(status -> status.id().equals(id(number)))
        .findFirst()
        .orElseThrow();
  }
}
