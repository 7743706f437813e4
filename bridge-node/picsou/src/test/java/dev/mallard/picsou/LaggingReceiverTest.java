package dev.mallard.picsou;

import static dev.mallard.picsou.TestLink.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.Waiter;
import dev.mallard.picsou.TestLink.Node;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.host.Instruments;
import dev.mallard.picsou.internal.wire.PeerMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A correct receiver gets every entry, although its peers form quacks without it. */
@Tag("LOG-2")
final class LaggingReceiverTest {
  @TempDir private Path folder;
  @AutoClose private TestLink link;

  @Test
  void theSendersWaitForIt() throws Exception {
    // The slow receiver acknowledges 34 of the largest entries, and its peers retain 33.
    transmitPastASlowReceiver(false, Picsou.ENTRY_BYTES_MAX, 72);
  }

  @Test
  @Tag("long")
  void sendersWithADiskWaitForIt() throws Exception {
    transmitPastASlowReceiver(true, 1, 2L * ReceiverLag.RETAINED_ENTRIES + 100);
  }

  private void transmitPastASlowReceiver(boolean isOnDisk, int entryBytes, long last)
      throws Exception {
    link = new TestLink(folder, 3, Cluster::crashOnly);
    link.isOnDisk = isOnDisk;
    link.options = Picsou.Builder::withoutSignaturesOrTls;
    Node slow = link.receivers.getLast();
    AtomicBoolean isConfirming = new AtomicBoolean();
    AtomicLong received = new AtomicLong();
    for (Node node : link.receivers) {
      node.picsou = node.builder().start();
      node.picsou.deliver((index, _) -> {
        if (node == slow) {
          received.set(index);
        }
        if (node != slow || isConfirming.get()) {
          node.picsou.confirm(index);
        }
      });
    }
    startSenders();
    Runnable wakeUp =
        () -> {
          // A dropped entry would have to be resent or fetched, which stalls the link for seconds.
          long sent = link.senders.getLast().picsou.status().transmitted();
          Waiter.waitForProcess(
              () -> "the unconfirmed entries; " + slow.picsou.status(),
              TIMEOUT,
              () -> received.get() >= sent);
          isConfirming.set(true);
          slow.picsou.confirm(received.get());
        };

    for (long index = 1; index <= last; index++) {
      for (Node node : link.senders) {
        if (!hasCapacity(node, slow, wakeUp)) {
          Waiter.waitFor("capacity", TIMEOUT, () -> hasCapacity(node, slow, wakeUp));
        }
        node.picsou.transmit(index, ByteBuffer.allocate(entryBytes));
      }
    }
    assertTrue(link.senders.getFirst().picsou.awaitQuacked(last, TIMEOUT));
    wakeUp.run();

    Waiter.waitForProcess(
        () -> "the entries; " + slow.picsou.status(), TIMEOUT, () -> received.get() == last);
  }

  @Test
  void aRefusedBroadcastIsRepeatedAfterTheEntryIsConfirmed() throws Exception {
    // No fault is tolerated, so one receiver forms a quack and the senders resend nothing.
    link = new TestLink(folder, 2, (id, members) -> new Cluster(id, members, 0, 0, 0));
    link.isOnDisk = false;
    AtomicInteger refusals = new AtomicInteger();
    Instruments congested =
        TestLink.dropping(message ->
            message instanceof PeerMessage.FetchMessage
                || (message instanceof PeerMessage.BundleMessage
                    && refusals.incrementAndGet() <= 4));
    Set<Node> reached = ConcurrentHashMap.newKeySet();
    for (Node node : link.receivers) {
      node.picsou = node.builder().instrument(congested).start();
      node.picsou.deliver((index, _) -> {
        node.picsou.confirm(index);
        reached.add(node);
      });
    }
    startSenders();

    TestLink.transmit(link.senders, 1, 1);

    Waiter.waitFor("both receivers", TIMEOUT, () -> reached.size() == 2);
    assertTrue(refusals.get() > 4);
  }

  @Test
  void theMembersOfALargeClusterGetEveryAckThemselves() throws Exception {
    link = new TestLink(folder, 1, Cluster::crashOnly);
    link.isOnDisk = false;
    List<Node> senders =
        Stream.generate(() -> link.node(true)).limit(Routing.ALL_TO_ALL_MAX + 1).toList();
    Cluster large = Cluster.crashOnly(1, TestLink.members(senders));
    Set<Class<?>> sent = ConcurrentHashMap.newKeySet();
    Instruments recording =
        TestLink.dropping(message -> {
          sent.add(message.getClass());
          return false;
        });
    link.options = builder -> builder.withoutSignaturesOrTls().instrument(recording);
    Node receiver = link.receivers.getFirst();
    receiver.start(receiver.builder(link.destination, large));
    for (Node node : senders) {
      node.start(node.builder(large, link.destination));
    }
    senders.forEach(node -> node.awaitPeers(senders.size()));

    for (long index = 1; index <= 3; index++) {
      TestLink.transmit(senders, index, index);
      for (Node node : senders) {
        assertTrue(node.picsou.awaitQuacked(index, TIMEOUT));
      }
    }

    assertTrue(sent.contains(PeerMessage.AckMessage.class));
    assertFalse(sent.contains(PeerMessage.QuackMessage.class), "only collectors share quacks");
  }

  private void startSenders() throws IOException {
    for (Node node : link.senders) {
      node.start();
    }
    int peers = 2 * link.senders.size() - 1;
    link.senders.forEach(node -> node.awaitPeers(peers));
    link.receivers.forEach(node -> node.awaitPeers(peers));
  }

  /** Runs {@code onAwaited} if the sender's status names the slow receiver. */
  private static boolean hasCapacity(Node sender, Node slow, Runnable onAwaited)
      throws InterruptedException {
    if (sender.picsou.awaitCapacity(Duration.ofMillis(100))) {
      return true;
    }
    if (sender.picsou.status().waitsFor().matches(".*lagging .*" + slow.member.endpoint() + ".*")) {
      onAwaited.run();
    }
    return false;
  }
}
