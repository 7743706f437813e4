package dev.mallard.picsou.internal.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.PeerChannel;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/**
 * Tests that the peer router passes messages between the chain connectors of local nodes, even
 * before any stream has started.
 */
class PeerChannelTest {
  private static final BridgeAddress KEY = BridgeAddress.fromHex("0x" + "11".repeat(20));
  private static final ReplicaId LOCAL = new ReplicaId(new RsmId(1), KEY);
  private static final ReplicaId REMOTE = new ReplicaId(new RsmId(2), KEY);
  private static final Bytes CONTENT = Bytes.of(1, 2, 3);
  private static final PeerMessage MESSAGE = new PeerMessage.ConnectorMessage(CONTENT);

  private record Received(BridgeAddress from, Bytes message, Runnable done) {}

  private final PeerRouter router = new PeerRouter(LOCAL.rsm(), Set.of(REMOTE.rsm()));
  private final List<Map.Entry<ReplicaId, PeerMessage>> sent = new ArrayList<>();
  private final List<ReplicaId> blamed = new ArrayList<>();
  private final List<Received> received = new ArrayList<>();
  private final List<PeerChannel> channels = new ArrayList<>();
  private final AtomicInteger processed = new AtomicInteger();
  private final PeerTransport transport =
      new PeerTransport() {
        @Override
        public boolean send(ReplicaId to, PeerMessage message) {
          return sent.add(Map.entry(to, message));
        }

        @Override
        public boolean isConnected(ReplicaId peer) {
          return true;
        }

        @Override
        public void onFault(ReplicaId peer, PeerFault fault) {
          blamed.add(peer);
        }
      };

  private void attach(boolean hasReceiver) {
    PeerChannel.Receiver receiver =
        (from, message, done) -> received.add(new Received(from, message, done));
    router.bind(transport);
    router.attach(
        channel -> {
          channels.add(channel);
          return hasReceiver ? Optional.of(receiver) : Optional.empty();
        },
        transport);
  }

  @Test
  void aConnectorSendsToPeersOfItsOwnChain() {
    attach(true);

    assertTrue(channels.getFirst().send(KEY, CONTENT));

    assertEquals(List.of(Map.entry(LOCAL, MESSAGE)), sent);
  }

  @Test
  void aLocalPeersMessageHoldsBackpressureUntilTheConnectorIsDone() {
    attach(true);

    router.onMessages(LOCAL, List.of(MESSAGE), processed::incrementAndGet);

    assertEquals(KEY, received.getFirst().from());
    assertEquals(CONTENT, received.getFirst().message());
    assertEquals(0, processed.get());
    received.getFirst().done().run();
    assertEquals(1, processed.get());
    assertEquals(List.of(), blamed);
  }

  @Test
  void aRemotePeersMessageIsItsFault() {
    attach(true);

    router.onMessages(REMOTE, List.of(MESSAGE), processed::incrementAndGet);

    assertEquals(List.of(REMOTE), blamed);
    assertEquals(List.of(), received);
    assertEquals(1, processed.get());
  }

  @Test
  void aMessageForAConnectorWithoutAReceiverIsThePeersFault() {
    attach(false);

    router.onMessages(LOCAL, List.of(MESSAGE), processed::incrementAndGet);

    assertEquals(List.of(LOCAL), blamed);
    assertEquals(1, processed.get());
  }
}
