package dev.mallard.picsou.internal.net;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.tls.TlsEngine;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.PeerMessages;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class PeerNetworkTest {
  private final NetworkFixture fixture = new NetworkFixture(3);

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest
  @CsvSource({"BORINGSSL, BORINGSSL", "JDK, JDK", "BORINGSSL, JDK", "JDK, BORINGSSL"})
  void peersConnectWithEitherEngine(TlsEngine dialing, TlsEngine listening) {
    PeerNetwork first = fixture.network(0, NetworkFixture.limits(), new FakeListener(), dialing);
    PeerNetwork second = fixture.network(1, NetworkFixture.limits(), new FakeListener(), listening);
    NetworkFixture.start(first);
    NetworkFixture.start(second);

    waitFor(
        () -> first.statuses() + " " + second.statuses(),
        () -> first.isConnected(id(1)) && second.isConnected(id(0)));
  }

  @Test
  @Tag("SEND-1")
  void threePeersExchangeMessagesInOrder() {
    List<FakeListener> listeners = new ArrayList<>();
    List<PeerNetwork> networks = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      listeners.add(new FakeListener());
      networks.add(fixture.start(i, listeners.get(i)));
    }
    awaitAllConnected(networks);
    List<PeerMessage> sent = messages(400);

    for (PeerMessage message : sent) {
      for (int from = 0; from < 3; from++) {
        for (int to = 0; to < 3; to++) {
          if (from != to) {
            assertTrue(networks.get(from).send(id(to), message));
          }
        }
      }
    }

    waitFor("all messages arrived", () -> listeners.stream().allMatch(l -> l.count() == 2 * 400));
    for (int to = 0; to < 3; to++) {
      for (int from = 0; from < 3; from++) {
        if (from != to) {
          assertEquals(sent, listeners.get(to).messages(id(from)));
        }
      }
    }
    networks.forEach(network -> network.statuses().forEach(PeerNetworkTest::assertHealthy));
  }

  private static void assertHealthy(PeerStatus status) {
    assertTrue(status.connected());
    assertTrue(status.lastSeenMillis() > 0);
    assertEquals(0, status.queuedBytes());
    assertEquals(0, status.dropped());
    assertEquals("", status.lastError());
    assertTrue(status.faults().isEmpty());
  }

  @Test
  void theLargestBundleCrosses() {
    FakeListener listener = new FakeListener();
    PeerNetwork sender = fixture.start(0, new FakeListener());
    fixture.start(1, listener);
    waitFor("connected", () -> sender.isConnected(id(1)));
    PeerMessage bundle = NetworkFixture.messages(3).bundle(1, 2 << 20);

    assertTrue(sender.send(id(1), bundle));

    waitFor("arrived", () -> listener.count() == 1);
    assertEquals(List.of(bundle), listener.messages(id(0)));
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 0"})
  void aPeerThatComesBackOnTheSamePortIsFoundAgain(int staying, int restarting) {
    FakeListener listener = new FakeListener();
    PeerNetwork network = fixture.start(staying, listener);
    PeerNetwork before = fixture.start(restarting, new FakeListener());
    waitFor("connected", () -> network.isConnected(id(restarting)));

    before.close();
    waitFor("gone", () -> !network.isConnected(id(restarting)));
    assertFalse(network.send(id(restarting), NetworkFixture.messages(1).bundle(1, 10)));
    FakeListener back = new FakeListener();
    fixture.start(restarting, back);
    waitFor("back", () -> network.isConnected(id(restarting)));
    PeerMessage message = NetworkFixture.messages(1).bundle(2, 10);
    assertTrue(network.send(id(restarting), message));

    waitFor("arrived", () -> back.count() == 1);
    assertEquals(List.of(message), back.messages(id(staying)));
    String peer = id(restarting).toString();
    assertEquals(List.of("up " + peer, "down " + peer, "up " + peer), listener.events());
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 0"})
  @Tag("EPOCH-6")
  void aNewValidatorConnectsOnceItIsAddedAsAPeer(int member, int newcomer) {
    PeerNetwork memberNetwork = fixture.startAlone(member, new FakeListener());
    PeerNetwork newcomerNetwork = fixture.start(newcomer, new FakeListener());
    assertFalse(memberNetwork.isConnected(id(newcomer)));

    memberNetwork.addPeers(fixture.table(NetworkFixture.RSM));
    memberNetwork.addRegistryEndpoints(fixture.registry(NetworkFixture.RSM));
    waitFor(
        () -> memberNetwork.statuses().toString(),
        () -> memberNetwork.isConnected(id(newcomer)) && newcomerNetwork.isConnected(id(member)));
  }

  /**
   * An existing connection must raise its limit on a certificate's signers when the validator set
   * grows, without a reconnect.
   */
  @Test
  @Tag("EPOCH-6")
  void aCertificateOfALargerNewSetIsDecodedOnAnExistingConnection() {
    FakeListener listener = new FakeListener();
    PeerNetwork network = fixture.start(0, listener);
    PeerNetwork sender = fixture.start(1, new FakeListener());
    waitFor("connected", () -> sender.isConnected(id(0)) && network.isConnected(id(1)));

    network.addPeers(NetworkFixture.validatorSet(2, 40));
    assertCertificateArrives(listener, sender);
  }

  /**
   * The limit on a certificate's signers must not fall when the validator set shrinks. Otherwise a
   * peer that relays an older certificate would be banned.
   */
  @Test
  @Tag("EPOCH-4")
  void aCertificateOfALargerFormerSetIsDecodedOnANewConnection() {
    FakeListener listener = new FakeListener();
    PeerNetwork network = fixture.start(0, listener);
    network.addPeers(NetworkFixture.validatorSet(2, 40));
    network.addPeers(NetworkFixture.validatorSet(3, 2));
    PeerNetwork sender = fixture.start(1, new FakeListener());
    waitFor("connected", () -> sender.isConnected(id(0)) && network.isConnected(id(1)));

    assertCertificateArrives(listener, sender);
  }

  /**
   * A former validator may have advertised a third party's address, which all nodes would flood
   * with connection attempts if they retried as often as for a current validator.
   */
  @Test
  @Tag("EPOCH-4")
  void anUnreachableFormerValidatorIsDialedRarely() throws IOException {
    try (CountingServer present = new CountingServer();
        CountingServer left = new CountingServer()) {
      fixture.setEndpoint(1, new Endpoint(NetworkFixture.HOST, left.port()));
      fixture.setEndpoint(2, new Endpoint(NetworkFixture.HOST, present.port()));
      PeerNetwork network = fixture.start(0, new FakeListener());
      network.addPeers(
          new StakeTable(
              NetworkFixture.RSM,
              new Epoch(2),
              List.of(new Validator(0, id(0).key(), Stake.of(1))),
              FaultModel.bft(Stake.of(1))));

      int before = left.connections();
      int presentBefore = present.connections();
      waitFor("dialed", () -> present.connections() >= presentBefore + 20);
      assertTrue(
          left.connections() <= before + 2, () -> before + " calls, then " + left.connections());
    }
  }

  /** A server that counts connections and closes each immediately. */
  private static final class CountingServer implements AutoCloseable {
    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicInteger connections = new AtomicInteger();

    CountingServer() throws IOException {
      Thread.ofVirtual().start(this::acceptLoop);
    }

    private void acceptLoop() {
      try {
        while (true) {
          socket.accept().close();
          connections.incrementAndGet();
        }
      } catch (IOException closed) {
        // The server socket was closed, which ends the loop.
      }
    }

    int port() {
      return socket.getLocalPort();
    }

    int connections() {
      return connections.get();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  /**
   * A validator can rejoin with a new key in every epoch, so the number of peers would grow without
   * bound if old keys were never removed.
   */
  @Test
  @Tag("G-4")
  void validatorsOfExpiredEpochsAreRemovedAsPeers() {
    PeerNetwork network = fixture.start(0, new FakeListener());
    int before = network.statuses().size();
    for (int epoch = 2; epoch < 200; epoch++) {
      network.addPeers(NetworkFixture.validatorSet(epoch, IntStream.of(1, 2, 1000 + epoch)));
    }
    int more = network.statuses().size() - before;
    assertEquals(EpochTables.KEPT_MAX, more);
  }

  /**
   * Sends a certificate signed by the last of 40 validators, and asserts that the listener receives
   * it.
   */
  private static void assertCertificateArrives(FakeListener listener, PeerNetwork sender) {
    BitSet last = new BitSet();
    last.set(39);
    Attestation attestation =
        new Attestation(
            new StreamId(NetworkFixture.RSM, NetworkFixture.OTHER_RSM),
            new Epoch(2),
            1,
            1,
            Hash32.ZERO,
            Hash32.ZERO);
    PeerMessage message =
        new PeerMessage.CertificateMessage(
            new Certificate(
                attestation, last, List.of(new Signature(Bytes.wrap(new byte[Signature.BYTES])))));
    assertTrue(sender.send(id(0), message));
    waitFor("arrived", () -> listener.messages(id(1)).equals(List.of(message)));
  }

  @Test
  void aPortInUseIsAClearError() throws IOException {
    PeerNetwork network =
        fixture.network(0, NetworkFixture.limits(), new FakeListener(), TlsEngine.best());
    try (ServerSocket taken =
        new ServerSocket(fixture.port(0), 1, InetAddress.getLoopbackAddress())) {
      ExecutionException error =
          assertThrows(
              ExecutionException.class,
              () -> network.start().toCompletionStage().toCompletableFuture().get());
      String message = error.getCause().getMessage();
      assertTrue(message.contains("127.0.0.1:" + taken.getLocalPort()), message);
      assertTrue(message.contains("stop the process that uses it"), message);
    }
  }

  @Test
  void idleConnectionsStayUp() {
    FakeListener listener = new FakeListener();
    PeerNetwork first = fixture.start(0, shortTimeouts(), listener);
    fixture.start(1, shortTimeouts(), new FakeListener());
    waitFor("connected", () -> first.isConnected(id(1)));
    long up = first.statuses().getFirst().lastSeenMillis();

    // Wait for twice the silence timeout, during which only pings are sent.
    waitFor("seen long after", () -> first.statuses().getFirst().lastSeenMillis() > up + 600);
    assertEquals(List.of("up " + id(1)), listener.events());
    assertEquals(0, listener.count());
  }

  private static NetLimits shortTimeouts() {
    NetLimits limits = NetworkFixture.limits();
    return new NetLimits(
        limits.wire(),
        new NetLimits.Deadlines(10_000, 10_000, 10_000, 10_000, 50, 300, 20),
        limits.admission(),
        limits.outbound(),
        limits.inbound(),
        limits.retry());
  }

  private static List<PeerMessage> messages(int count) {
    PeerMessages random = NetworkFixture.messages(11);
    List<PeerMessage> messages = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      messages.add(random.bundle(i, i % 10 == 0 ? 50_000 : 100));
    }
    return messages;
  }

  static void awaitAllConnected(List<PeerNetwork> networks) {
    waitFor(
        () -> networks.stream().map(PeerNetwork::statuses).toList().toString(),
        () ->
            networks.stream()
                .flatMap(network -> network.statuses().stream())
                .allMatch(PeerStatus::connected));
  }

  @Test
  void bodiesThatAreReleasedAfterSendingReachEveryPeerIntact() {
    List<FakeListener> listeners = List.of(new FakeListener(), new FakeListener());
    PeerNetwork sender = fixture.start(0, new FakeListener());
    awaitAllConnected(
        List.of(sender, fixture.start(1, listeners.get(0)), fixture.start(2, listeners.get(1))));
    List<PeerMessage> expected = new ArrayList<>();

    for (int i = 1; i <= 24; i++) {
      PeerMessage.BundleMessage message =
          NetworkFixture.messages(i).bundle(i, List.of(100, 9_000, 9_000, 600_000).get(i % 4));
      expected.add(message);
      OfferedBundle bundle = message.bundle();
      Bytes body = PooledBytes.write(bundle.body().sizeBytes(), bundle.body().encoded()::appendTo);
      PeerMessage pooled =
          new PeerMessage.BundleMessage(
              new OfferedBundle(bundle.header(), new EncodedEntries(body), bundle.proof()),
              message.top(),
              message.quacked());
      assertTrue(sender.send(id(1), pooled) && sender.send(id(2), pooled));
      PooledBytes.release(body);
    }

    for (FakeListener listener : listeners) {
      waitFor("arrived", () -> listener.count() == expected.size());
      assertEquals(expected, listener.messages(id(0)));
    }
  }
}
