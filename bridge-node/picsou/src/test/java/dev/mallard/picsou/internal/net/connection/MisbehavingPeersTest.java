package dev.mallard.picsou.internal.net.connection;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.net.NetworkFixture.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.net.FakeListener;
import dev.mallard.picsou.internal.net.NetworkFixture;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.RawPeer;
import dev.mallard.picsou.internal.net.flow.InboundPressure;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.PeerMessages;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how a node handles authenticated peers that misbehave. In most tests, replica 0 misbehaves
 * towards replica 1.
 */
@Tag("system")
class MisbehavingPeersTest {
  private final NetworkFixture fixture = new NetworkFixture(3);
  private final FakeListener listener = new FakeListener();

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  @Tag("RECV-1")
  void anOversizedFrameEndsTheConnection() throws IOException {
    PeerNetwork network = fixture.start(1, listener);

    try (RawPeer misbehaving = authenticatedPeer()) {
      misbehaving.sendBytes(ByteBuffer.allocate(4).putInt(0, (4 << 20) + 1).array());
      misbehaving.awaitClosed();
    }

    assertFault(network, PeerFault.BAD_FRAME);
  }

  @Test
  void aLargeFrameBeforeTheHelloEndsTheConnection() throws IOException {
    PeerNetwork network = fixture.start(1, listener);

    try (RawPeer misbehaving = RawPeer.tls(fixture.port(1), fixture.identity(0))) {
      misbehaving.sendBytes(ByteBuffer.allocate(4).putInt(0, 2000).array());
      misbehaving.awaitClosed();
    }

    assertEquals(Map.of(), NetworkFixture.faults(network), "the sender was not authenticated");
    assertEquals(List.of(), listener.events());
  }

  @Test
  void aSecondHelloEndsTheConnection() throws IOException {
    PeerNetwork network = fixture.start(1, listener);

    try (RawPeer misbehaving = authenticatedPeer()) {
      misbehaving.send(List.of(fixture.hello(0, 1)));
      misbehaving.awaitClosed();
    }

    assertFault(network, PeerFault.BAD_FRAME);
  }

  @Test
  void aTruncatedFrameIsNoMessageAndNoFault() throws IOException {
    PeerNetwork network = fixture.start(1, listener);

    try (RawPeer cut = authenticatedPeer()) {
      cut.sendBytes(new byte[] {0, 0, 1, 0, 4, 0, 0});
    }

    waitFor("gone", () -> listener.events().contains("down " + id(0)));
    assertEquals(0, listener.count());
    assertEquals(Map.of(), NetworkFixture.faults(network));
    fixture.start(0, new FakeListener());
    waitFor("back", () -> network.isConnected(id(0)));
  }

  @Test
  void aNewerConnectionOfTheSamePeerReplacesTheOlder() throws IOException {
    PeerNetwork network = fixture.start(1, listener);

    try (RawPeer older = authenticatedPeer();
        RawPeer newer = authenticatedPeer()) {
      older.awaitClosed();
      newer.send(List.of(NetworkFixture.messages(1).bundle(1, 100)));
      waitFor("the newer connection delivers", () -> listener.count() == 1);
      assertTrue(network.isConnected(id(0)));
    }

    String peer = id(0).toString();
    waitFor("gone", () -> !network.isConnected(id(0)));
    assertEquals(
        List.of("up " + peer, "down " + peer, "up " + peer, "down " + peer), listener.events());
  }

  @Test
  @Tag("G-4")
  void aReplacedConnectionClosesEvenIfThePeerDoesNotRead() throws IOException {
    // Closing the replaced connection may take six seconds. The long silence timeout keeps the
    // new connection, which sends nothing, open for that time.
    PeerNetwork network = fixture.start(1, withSilenceTimeout(60_000), listener);
    PeerMessage large = NetworkFixture.messages(1).bundle(1, 1 << 20);

    try (RawPeer _ = authenticatedPeer()) {
      waitFor("connected", () -> network.isConnected(id(0)));
      Channel socket = fixture.sockets().getFirst();
      waitFor(
          "the socket's write buffer is full",
          () -> {
            network.send(id(0), large);
            return !socket.isWritable();
          });
      try (RawPeer _ = authenticatedPeer()) {
        waitFor("the older one is closed", () -> !socket.isOpen());
        assertTrue(network.isConnected(id(0)));
      }
    }
  }

  /** Returns limits with the given silence timeout. */
  private static NetLimits withSilenceTimeout(int millis) {
    NetLimits limits = NetworkFixture.limits();
    return new NetLimits(
        limits.wire(),
        new NetLimits.Deadlines(10_000, 10_000, 10_000, 10_000, 50, millis, 20),
        limits.admission(),
        limits.outbound(),
        limits.inbound(),
        limits.retry());
  }

  @Test
  void aSilentPeerIsDisconnected() throws IOException {
    PeerNetwork network = fixture.start(1, withSilenceTimeout(300), listener);

    try (RawPeer silent = authenticatedPeer()) {
      silent.awaitClosed();
    }

    assertTrue(network.statuses().getFirst().lastError().contains("no data received for 300 ms"));
    assertEquals(List.of("up " + id(0), "down " + id(0)), listener.events());
    assertEquals(Map.of(), NetworkFixture.faults(network));
  }

  @Test
  void aPeerThatSendsNoHelloIsDisconnected() throws IOException {
    fixture.start(1, shortTimeouts(), listener);

    try (RawPeer slow = RawPeer.tls(fixture.port(1), fixture.identity(0))) {
      slow.awaitClosed();
    }

    assertEquals(List.of(), listener.events());
  }

  @Test
  void aPeerThatNeverFinishesAFrameIsDisconnected() throws IOException {
    PeerNetwork network = fixture.start(1, shortTimeouts(), listener);

    try (RawPeer slow = authenticatedPeer()) {
      slow.sendBytes(new byte[] {0, 0, 1, 0, 4});
      slow.awaitClosed();
    }

    assertTrue(network.statuses().getFirst().lastError().contains("a frame took longer"));
    assertEquals(0, listener.count());
  }

  /** One Byzantine operator controls nine validators, and each sends an incomplete frame. */
  @Test
  @Tag("G-4")
  void partialFramesUseBoundedMemory() throws IOException {
    try (NetworkFixture many = new NetworkFixture(11)) {
      PeerNetwork network =
          many.start(10, longTimeouts().withMemoryLimits(64 << 20, 32 << 20), listener);
      List<RawPeer> byzantinePeers = new ArrayList<>();
      for (int i = 0; i < 9; i++) {
        byzantinePeers.add(many.authenticatedPeer(i, 10));
      }
      waitFor("all connected", () -> connected(network) == 9);

      byte[] almostAll = ByteBuffer.allocate(4 << 20).putInt(0, 4 << 20).array();
      for (RawPeer byzantine : byzantinePeers.subList(0, 8)) {
        byzantine.sendBytes(almostAll);
      }
      waitFor("eight frames fit", () -> many.unreadSockets() == 0);
      byzantinePeers.getLast().sendBytes(Arrays.copyOf(almostAll, 100));

      waitFor("the ninth frame is not read", () -> many.unreadSockets() == 1);
      many.start(9, new FakeListener());
      waitFor("an honest one connected", () -> network.isConnected(id(9)));
      assertEquals(10, connected(network));
      for (RawPeer faulty : byzantinePeers) {
        faulty.close();
      }
    }
  }

  private static long connected(PeerNetwork network) {
    return network.statuses().stream().filter(PeerStatus::connected).count();
  }

  /**
   * A malformed frame closes its connection, so the test uses 100 connections and sends 100 frames
   * on each. The connections are spread over five validators to stay within each peer's connection
   * rate limit.
   */
  @Test
  @Tag("RECV-1")
  void tenThousandRandomFramesDoNotAffectAnHonestPeer() throws IOException {
    NetLimits lenient = withRetry(shortTimeouts(), new NetLimits.Retry(20, 200, 1_000, 1, 1));
    try (NetworkFixture many = new NetworkFixture(7)) {
      PeerNetwork network = many.start(6, lenient, listener);
      FakeListener honestListener = new FakeListener();
      PeerNetwork honest = many.start(5, honestListener);
      waitFor("honest one connected", () -> honest.isConnected(id(6)));
      Random random = new Random(99);

      for (int connection = 0; connection < 100; connection++) {
        ByteBuffer frames = ByteBuffer.allocate(100 * 304);
        for (int i = 0; i < 100; i++) {
          putRandomFrame(frames, random);
        }
        try (RawPeer misbehaving = awaitAuthenticated(many, connection % 5, 6)) {
          misbehaving.sendBytes(Arrays.copyOf(frames.array(), frames.position()));
          misbehaving.awaitClosed();
        } catch (SocketException closedWhileWriting) {
          // The node may close the connection after the first bad frame.
        }
      }

      waitFor(
          "faults", () -> NetworkFixture.faults(network).values().stream().anyMatch(n -> n >= 100));
      assertEquals(Set.of(PeerFault.BAD_FRAME), NetworkFixture.faults(network).keySet());
      PeerMessage message = NetworkFixture.messages(1).bundle(1, 1000);
      assertTrue(network.send(id(5), message));
      waitFor("honest one served", () -> honestListener.count() == 1);
      assertEquals(List.of("up " + id(6)), honestListener.events());
    }
  }

  private static void putRandomFrame(ByteBuffer frames, Random random) {
    byte[] content = new byte[1 + random.nextInt(300)];
    random.nextBytes(content);
    frames.putInt(content.length).put(content);
  }

  @Test
  @Tag("G-4")
  void reconnectingDoesNotResetTheRateLimit() throws IOException {
    NetLimits limits = NetworkFixture.limits();
    int burst = 5000;
    NetLimits strict =
        new NetLimits(
            limits.wire(),
            limits.deadlines(),
            limits.admission(),
            limits.outbound(),
            new NetLimits.Inbound(64 << 20, 64L << 20, 1000, burst),
            limits.retry());
    PeerNetwork network = fixture.start(1, strict, listener);

    long startNanos = System.nanoTime();
    List<PeerMessage> many = Collections.nCopies(1000, NetworkFixture.messages(1).bundle(1, 0));
    try (RawPeer misbehaving = authenticatedPeer()) {
      for (int i = 0; i < 5; i++) {
        misbehaving.send(many);
      }
      waitFor("half of it", () -> listener.count() == 5000);
    }
    try (RawPeer offender = authenticatedPeer()) {
      for (int i = 0; i < 5; i++) {
        offender.send(many);
      }
      waitFor(
          "all of it",
          () -> {
            int read = listener.count();
            long seconds = 1 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
            assertTrue(read <= burst + 1000 * (1 + seconds), read + " in " + seconds + " s");
            return read == 10_000;
          });
    }

    assertEquals(Map.of(), NetworkFixture.faults(network));
  }

  /**
   * The peer sends each byte in its own TLS record, which costs more to process than its content.
   */
  @Test
  @Tag("G-4")
  void tinyTlsRecordsCountAgainstTheRateLimit() throws IOException {
    NetLimits limits = longTimeouts();
    int perSecond = 500;
    int burst = limits.wire().frameMessagesMax();
    NetLimits strict =
        new NetLimits(
            limits.wire(),
            limits.deadlines(),
            limits.admission(),
            limits.outbound(),
            new NetLimits.Inbound(64 << 20, 64L << 20, perSecond, burst),
            limits.retry());
    PeerNetwork network = fixture.start(1, strict, listener);
    int payloadBytes = 40_000;
    PeerMessage bundle = NetworkFixture.messages(1).bundle(1, payloadBytes);

    long startNanos = System.nanoTime();
    try (RawPeer misbehaving = authenticatedPeer()) {
      misbehaving.send(Collections.nCopies(burst, new PeerMessage.Ping()));
      misbehaving.sendByteByByte(List.of(bundle));
      waitFor("arrived", () -> listener.count() == 1);
    }

    double seconds = (double) (System.nanoTime() - startNanos) / TimeUnit.SECONDS.toNanos(1);
    int work = payloadBytes / PeerConnection.RECORDS_PER_WORK_UNIT;
    assertTrue(work <= perSecond * (seconds + 0.1), "all read in " + seconds + " s");
    assertEquals(List.of(bundle), listener.messages(id(0)));
    assertEquals(Map.of(), NetworkFixture.faults(network));
  }

  @Test
  @Tag("RECV-1")
  void repeatedMisbehaviourCausesABanButLateMessagesDoNot() throws IOException {
    PeerNetwork network = fixture.start(1, listener);

    try (RawPeer byzantine = authenticatedPeer()) {
      waitFor("up", () -> network.isConnected(id(0)));
      for (int i = 0; i < 1000; i++) {
        network.onFault(id(0), PeerFault.OUTSIDE_WINDOW);
      }
      for (int i = 0; i < 10; i++) {
        network.onFault(id(0), PeerFault.BAD_SIGNATURE);
      }
      assertTrue(network.acceptsMessagesFrom(id(0)));
      for (int i = 0; i < 30; i++) {
        network.onFault(id(0), PeerFault.BAD_SIGNATURE);
      }
      assertFalse(network.acceptsMessagesFrom(id(0)));
      byzantine.awaitClosed();
    }

    try (RawPeer again = RawPeer.tls(fixture.port(1), fixture.identity(0))) {
      again.awaitClosed();
    }
    assertEquals(List.of("up " + id(0), "down " + id(0)), listener.events());
    try (RawPeer _ = awaitAuthenticated(fixture, 0, 1)) {
      waitFor("reconnected after the ban", () -> network.isConnected(id(0)));
    }
  }

  @Test
  @Tag("G-4")
  void aPeerThatNeverReadsHasABoundedQueueAndDelaysNoOtherPeer() throws IOException {
    PeerNetwork network = fixture.start(1, listener);
    FakeListener otherListener = new FakeListener();
    fixture.start(2, otherListener);
    waitFor("other connected", () -> network.isConnected(id(2)));
    PeerMessage bundle = NetworkFixture.messages(5).bundle(1, 100_000);
    long queueMax = NetworkFixture.limits().outboundBytes(2);

    try (RawPeer stalled = authenticatedPeer()) {
      waitFor("non-reading peer connected", () -> network.isConnected(id(0)));
      int accepted = 0;
      for (int i = 0; i < 1000; i++) {
        // On a slow machine, a silent peer would be disconnected before the loop ends.
        stalled.send(List.of(new PeerMessage.Ping()));
        accepted += network.send(id(0), bundle) ? 1 : 0;
        assertTrue(status(network).queuedBytes() <= queueMax);
        int arrived = i + 1;
        assertTrue(network.send(id(2), bundle));
        waitFor("the other one is served", () -> otherListener.count() == arrived);
      }
      assertTrue(accepted < 1000, "accepted " + accepted);
      assertEquals(1000 - accepted, status(network).dropped());
      assertTrue(status(network).queuedBytes() > queueMax - 2L * MessageSize.bytes(bundle));
      stalled.sendBytes(new byte[0]);
    }

    waitFor("gone", () -> !network.isConnected(id(0)));
    assertEquals(0, status(network).queuedBytes());
  }

  @Test
  @Tag("G-4")
  void unprocessedMessagesAreBoundedAndNoneIsLost() {
    listener.hold();
    PeerNetwork receiver = fixture.start(1, listener);
    PeerNetwork sender = fixture.start(0, new FakeListener());
    waitFor("connected", () -> sender.isConnected(id(1)));
    PeerMessages random = NetworkFixture.messages(6);
    PeerMessage bundle = random.bundle(1, 60_000);
    int accepted = 0;

    long sizeBytes = (long) MessageSize.bytes(bundle) + InboundPressure.MESSAGE_BYTES;
    long inboundMax = NetworkFixture.limits().inboundBytes(2);
    while (sender.send(id(1), bundle)) {
      accepted++;
    }
    waitFor("the limit is reached", () -> listener.count() * sizeBytes > inboundMax);
    // The receiver's reads have freed capacity, so fill the sender's queue again.
    while (sender.send(id(1), bundle)) {
      accepted++;
    }

    assertTrue(listener.count() * sizeBytes <= inboundMax + sizeBytes + 100);
    listener.release();
    int all = accepted;
    waitFor(() -> listener.count() + " of " + all, () -> listener.count() == all);
    assertTrue(receiver.isConnected(id(0)));
    assertEquals(List.of("up " + id(0)), listener.events());
  }

  @Test
  @Tag("G-4")
  void aSenderFasterThanItsSocketNeverGetsFarAhead() {
    fixture.start(1, listener);
    PeerNetwork sender = fixture.start(0, new FakeListener());
    waitFor("connected", () -> sender.isConnected(id(1)));
    PeerMessage bundle = NetworkFixture.messages(6).bundle(1, 50_000);
    int all = 4000;
    // At most 32 MiB may be sent but not yet received. That allows for the send queue and all
    // socket buffers, and is far below the 200 MB that the test sends.
    int aheadMax = (32 << 20) / MessageSize.bytes(bundle);

    for (int sent = 0; sent < all; sent++) {
      waitFor("taken", () -> sender.send(id(1), bundle));
      int ahead = sent - listener.count();
      assertTrue(ahead <= aheadMax, ahead + " ahead of the receiver");
    }

    waitFor("all arrived", () -> listener.count() == all);
  }

  private RawPeer authenticatedPeer() throws IOException {
    return fixture.authenticatedPeer(0, 1);
  }

  /** Retries the handshake until the peer's ban has ended. */
  private static RawPeer awaitAuthenticated(NetworkFixture fixture, int from, int to) {
    RawPeer[] peer = new RawPeer[1];
    waitFor(
        "the ban has ended",
        () -> {
          try {
            peer[0] = fixture.authenticatedPeer(from, to);
            return true;
          } catch (IOException stillRefused) {
            return false;
          }
        });
    return peer[0];
  }

  private void assertFault(PeerNetwork network, PeerFault fault) {
    waitFor("disconnected", () -> !network.isConnected(id(0)));
    assertEquals(Map.of(fault, 1L), NetworkFixture.faults(network));
    assertEquals(0, listener.count());
    assertFalse(network.isConnected(id(0)));
  }

  private static PeerStatus status(PeerNetwork network) {
    return network.statuses().getFirst();
  }

  private static NetLimits shortTimeouts() {
    return withDeadlines(new NetLimits.Deadlines(2_000, 300, 300, 300, 2_000, 6_000, 20));
  }

  /** Returns limits whose timeouts are too long to expire during a test. */
  private static NetLimits longTimeouts() {
    return withDeadlines(
        new NetLimits.Deadlines(60_000, 60_000, 60_000, 60_000, 20_000, 60_000, 50));
  }

  private static NetLimits withDeadlines(NetLimits.Deadlines deadlines) {
    NetLimits limits = NetworkFixture.limits();
    return new NetLimits(
        limits.wire(),
        deadlines,
        limits.admission(),
        limits.outbound(),
        limits.inbound(),
        limits.retry());
  }

  private static NetLimits withRetry(NetLimits limits, NetLimits.Retry retry) {
    return new NetLimits(
        limits.wire(),
        limits.deadlines(),
        limits.admission(),
        limits.outbound(),
        limits.inbound(),
        retry);
  }
}
