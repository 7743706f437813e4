package dev.mallard.picsou.internal.net;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.TestPorts;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.net.discovery.AddressBookTest;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.identity.Contact;
import dev.mallard.picsou.internal.wire.identity.ContactDigest;
import dev.mallard.picsou.internal.wire.identity.SignedContact;
import dev.mallard.stake.registry.Endpoint;
import io.netty.channel.Channel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests peer discovery: nodes gossip their addresses, so one bootstrap address is enough to find
 * all peers.
 */
@Tag("EPOCH-6")
@Tag("system")
class ContactsTest {
  private final NetworkFixture fixture = new NetworkFixture(4);

  @AfterEach
  void close() {
    fixture.close();
  }

  private List<PeerNetwork> startWithoutAddresses() {
    List<PeerNetwork> networks = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      networks.add(NetworkFixture.start(fixture.networkWithoutAddresses(i, new FakeListener())));
    }
    return networks;
  }

  /**
   * Three nodes each get one bootstrap address on the other chain, and the fourth node gets none.
   */
  @Test
  void allNodesFindEachOtherFromOneBootstrapAddress() {
    List<PeerNetwork> networks = startWithoutAddresses();
    networks.get(0).bootstrap(NetworkFixture.OTHER_RSM, List.of(fixture.endpoint(2)));
    networks.get(1).bootstrap(NetworkFixture.OTHER_RSM, List.of(fixture.endpoint(2)));
    networks.get(3).bootstrap(NetworkFixture.RSM, List.of(fixture.endpoint(0)));

    PeerNetworkTest.awaitAllConnected(networks);
    networks.forEach(network ->
        waitFor(
            () -> network.statuses().toString(),
            () -> !network.needsDiscovery(NetworkFixture.RSM)));
  }

  @Test
  void aRestartedNodeFindsItsPeersFromSavedContacts() {
    List<PeerNetwork> networks = startWithoutAddresses();
    networks.getFirst().bootstrap(NetworkFixture.OTHER_RSM, List.of(fixture.endpoint(2)));
    networks.get(1).bootstrap(NetworkFixture.OTHER_RSM, List.of(fixture.endpoint(2)));
    networks.get(3).bootstrap(NetworkFixture.RSM, List.of(fixture.endpoint(0)));
    PeerNetworkTest.awaitAllConnected(networks);

    networks.getFirst().close();
    PeerNetwork again =
        NetworkFixture.start(fixture.networkWithoutAddresses(0, new FakeListener()));

    PeerNetworkTest.awaitAllConnected(List.of(again));
  }

  /**
   * The node that changes its address has the largest id. Only the node with the smaller id opens a
   * lasting connection, so all peers must learn the new address.
   */
  @Test
  void aNodeThatMovesAnnouncesItsNewAddress() {
    List<PeerNetwork> networks = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      networks.add(fixture.start(i, new FakeListener()));
    }
    PeerNetwork moving = fixture.start(3, new FakeListener());
    PeerNetworkTest.awaitAllConnected(networks);

    moving.close();
    fixture.setEndpoint(3, new Endpoint(NetworkFixture.HOST, TestPorts.free()));
    PeerNetwork moved = fixture.networkWithoutAddresses(3, new FakeListener());
    // Bootstrap addresses stand in for the peer addresses that a real node would load from disk.
    for (int i = 0; i < 3; i++) {
      moved.bootstrap(
          i < 2 ? NetworkFixture.RSM : NetworkFixture.OTHER_RSM, List.of(fixture.endpoint(i)));
    }
    NetworkFixture.start(moved);

    PeerNetworkTest.awaitAllConnected(List.of(moved));
    PeerNetworkTest.awaitAllConnected(networks);
  }

  @Test
  void aForgedContactIsRejectedAndCountsAgainstItsSender() throws IOException {
    PeerNetwork network = fixture.start(1, new FakeListener());
    Contact wrongContact = new Contact(id(3), new Endpoint("127.0.0.1", 1), Long.MAX_VALUE);
    SignedContact forged =
        new SignedContact(
            wrongContact, NetworkFixture.key(0).sign(ContactDigest.text(wrongContact)));

    try (RawPeer byzantine = fixture.authenticatedPeer(0, 1)) {
      byzantine.send(List.of(new PeerMessage.ContactsMessage(List.of(forged))));
      waitFor(
          () -> network.statuses().toString(),
          () -> NetworkFixture.faults(network).containsKey(PeerFault.BAD_SIGNATURE));
    }

    fixture.start(3, new FakeListener());
    waitFor(() -> network.statuses().toString(), () -> network.isConnected(id(3)));
  }

  /**
   * A contact with a future timestamp exists if the node's clock was ahead and has since been
   * corrected.
   */
  @Test
  void aNodeSupersedesItsOwnContactWithAFutureTimestamp() throws IOException {
    Contact old = new Contact(id(3), new Endpoint("127.0.0.1", 1), Long.MAX_VALUE / 2);
    SignedContact genuine =
        new SignedContact(old, NetworkFixture.key(3).sign(ContactDigest.text(old)));
    PeerNetwork network = fixture.start(1, new FakeListener());
    try (RawPeer peer = fixture.authenticatedPeer(0, 1)) {
      peer.send(List.of(new PeerMessage.ContactsMessage(List.of(genuine))));
      waitFor(
          () -> network.statuses().toString(),
          () ->
              network.statuses().stream()
                  .anyMatch(status -> status.endpoint().equals("127.0.0.1:1")));
    }

    PeerNetwork late = fixture.networkWithoutAddresses(3, new FakeListener());
    late.bootstrap(NetworkFixture.RSM, List.of(fixture.endpoint(1)));
    NetworkFixture.start(late);

    waitFor(() -> network.statuses().toString(), () -> network.isConnected(id(3)));
    assertEquals(fixture.endpoint(3).toString(), network.statuses().getLast().endpoint());
    assertTrue(NetworkFixture.faults(network).isEmpty());
  }

  /**
   * Replica 0 advertises the address of replica 3 as its own. When replica 1 looks for replica 0 at
   * that address, its existing connection with replica 3 must stay up.
   */
  @Test
  void claimingAnotherPeersAddressDoesNotDisconnectThatPeer() throws IOException {
    FakeListener listener = new FakeListener();
    PeerNetwork misled = fixture.start(1, listener);
    fixture.start(3, new FakeListener());
    waitFor(() -> misled.statuses().toString(), () -> misled.isConnected(id(3)));
    SignedContact claim = AddressBookTest.contact(0, 0, "localhost", fixture.port(3), 1);

    try (RawPeer relay = fixture.authenticatedPeer(2, 1)) {
      relay.send(List.of(new PeerMessage.ContactsMessage(List.of(claim))));
      int before = fixture.sockets().size();
      waitFor(
          "replica 1 opens and closes a discovery connection to the claimed address",
          () -> {
            List<Channel> since = fixture.sockets().subList(before, fixture.sockets().size());
            return since.size() >= 2 && since.stream().noneMatch(Channel::isOpen);
          });
    }

    assertTrue(misled.isConnected(id(3)));
    assertFalse(listener.events().contains("down " + id(3)), listener.events().toString());
  }

  @Test
  void aBootstrapAddressWorksEvenIfAnotherPeerClaimsIt() throws IOException {
    PeerNetwork seeker =
        NetworkFixture.start(fixture.networkWithoutAddresses(1, new FakeListener()));
    try (RawPeer byzantine = fixture.authenticatedPeer(0, 1)) {
      SignedContact claim = AddressBookTest.contact(0, 0, NetworkFixture.HOST, fixture.port(3), 1);
      byzantine.send(List.of(new PeerMessage.ContactsMessage(List.of(claim))));
      waitFor(
          () -> seeker.statuses().toString(),
          () -> seeker.statuses().getFirst().endpoint().equals(fixture.endpoint(3).toString()));
    }
    seeker.bootstrap(NetworkFixture.OTHER_RSM, List.of(fixture.endpoint(3)));

    NetworkFixture.start(fixture.networkWithoutAddresses(3, new FakeListener()));

    waitFor(() -> seeker.statuses().toString(), () -> seeker.isConnected(id(3)));
  }
}
