package dev.mallard.picsou;

import static dev.mallard.picsou.TestLink.TIMEOUT;
import static dev.mallard.picsou.TestLink.bytes;
import static dev.mallard.picsou.TestLink.entries;
import static dev.mallard.picsou.TestLink.members;
import static dev.mallard.picsou.TestLink.transmit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.Waiter;
import dev.mallard.picsou.TestLink.Node;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs two clusters through the public API. */
@Tag("LOG-1")
final class PicsouTest {
  @TempDir private Path folder;
  @AutoClose private TestLink link;

  @ParameterizedTest
  @ValueSource(strings = {"signed", "encrypted", "plain"})
  void entriesArriveInOrderInBothDirections(String protection) throws Exception {
    link = new TestLink(folder, 3, Cluster::crashOnly);
    link.isOnDisk = false;
    link.options =
        switch (protection) {
          case "encrypted" -> Picsou.Builder::withoutSignatures;
          case "plain" -> Picsou.Builder::withoutSignaturesOrTls;
          default -> builder -> builder;
        };
    link.start();
    transmit(link.senders, 1, 100);
    transmit(link.receivers, 1, 3);
    link.receivers.forEach(node -> node.awaitReceived(entries(1, 100)));
    link.senders.forEach(node -> node.awaitReceived(entries(1, 3)));
    for (Node node : link.senders) {
      assertTrue(node.picsou.awaitQuacked(100, TIMEOUT));
    }
  }

  @Test
  void aRestartResumesSendingAndRepeatsWhatIsNotConfirmed() throws Exception {
    link = new TestLink(folder, 1, Cluster::crashOnly).start();
    Node sender = link.senders.getFirst();
    Node receiver = link.receivers.getFirst();
    transmit(link.senders, 1, 5);
    receiver.awaitReceived(entries(1, 5));
    receiver.picsou.confirm(3);
    link.close();

    receiver.start();
    receiver.awaitReceived(entries(4, 5));
    sender.start();
    assertEquals(6, sender.picsou.nextIndex());
    transmit(link.senders, 1, 7);
    receiver.awaitReceived(entries(4, 7));
  }

  @Test
  void aFullWindowHoldsTheSenderBackUntilTheOtherClusterStarts() throws Exception {
    link = new TestLink(folder, 1, Cluster::crashOnly);
    Node sender = link.senders.getFirst();
    sender.start();
    ByteBuffer largest = ByteBuffer.allocate(Picsou.ENTRY_BYTES_MAX);
    long index = 0;
    while (sender.picsou.awaitCapacity(Duration.ofSeconds(1))) {
      assertTrue(++index <= 10, "the window has 16 MiB");
      sender.picsou.transmit(index, largest.putLong(0, index));
    }
    assertEquals(0, sender.picsou.quacked());
    assertFalse(sender.picsou.awaitQuacked(1, Duration.ZERO));

    AtomicLong intact = new AtomicLong();
    try (Picsou receiver = link.receivers.getFirst().builder().start()) {
      receiver.deliver((number, payload) -> {
        ByteBuffer sent = ByteBuffer.allocate(Picsou.ENTRY_BYTES_MAX).putLong(0, number);
        intact.addAndGet(payload.equals(sent) ? 1 : 0);
      });
      long last = index + 1;
      sender.picsou.transmit(last, largest.putLong(0, last));
      Waiter.waitFor("every entry", TIMEOUT, () -> intact.get() == last);
    }
  }

  @Test
  void aByzantineMemberOnEachSideChangesNothing() throws Exception {
    link = new TestLink(folder, 4, Cluster::byzantine).start();
    Node forger = link.senders.getLast();
    forger.picsou.transmitMembers(Cluster.crashOnly(1, List.of(forger.member)).at(1));
    for (long index = 2; index <= 20; index++) {
      forger.picsou.transmit(index, bytes("forged"));
    }
    // This member acknowledges entries that it has never received.
    link.receivers.getLast().picsou.confirm(1_000, link.source);
    List<Node> honest = link.senders.subList(0, 3);
    List<Node> waiting = link.receivers.subList(0, 3);
    transmit(honest, 1, 8);
    waiting.forEach(node -> node.awaitReceived(entries(1, 8)));
    assertTrue(honest.getFirst().picsou.awaitQuacked(8, TIMEOUT));

    waiting.forEach(Node::stop);
    transmit(honest, 9, 9);
    assertFalse(honest.getFirst().picsou.awaitQuacked(9, Duration.ofSeconds(1)));
  }

  @Test
  void everyMemberOfBothClustersIsReplacedFromASnapshot() throws Exception {
    link = new TestLink(folder, 1, Cluster::crashOnly).start();
    Node newSender = link.node(true);
    Node newReceiver = link.node(false);
    Cluster source = Cluster.crashOnly(1, List.of(newSender.member)).at(3);
    Cluster destination = Cluster.crashOnly(2, List.of(newReceiver.member)).at(1);
    Node oldSender = link.senders.getFirst();
    Node oldReceiver = link.receivers.getFirst();
    transmit(link.senders, 1, 2);
    oldSender.picsou.transmitMembers(source);
    oldReceiver.awaitReceived(concat(entries(1, 2), source, List.of()));
    assertTrue(oldSender.picsou.awaitQuacked(3, TIMEOUT));
    oldSender.stop();

    newSender.start(newSender.builder(source, link.destination).resume(3, 0));
    assertEquals(4, newSender.picsou.nextIndex());
    newSender.awaitPeers(1);
    oldReceiver.picsou.transmitMembers(destination);
    assertTrue(oldReceiver.picsou.awaitQuacked(1, TIMEOUT));
    oldReceiver.stop();

    newReceiver.start(newReceiver.builder(destination, source).resume(1, 3));
    newSender.awaitPeers(1);
    transmit(List.of(newSender), 4, 6);
    newReceiver.awaitReceived(entries(4, 6));
    assertTrue(newSender.picsou.awaitQuacked(6, TIMEOUT));
  }

  @Test
  void aNewMemberReplaysTheLogAndIsNeededForAQuorum() throws Exception {
    link = new TestLink(folder, 3, Cluster::crashOnly).start();
    Node joining = link.node(true);
    List<Node> staying = List.of(link.senders.get(0), link.senders.get(1), joining);
    Cluster next = Cluster.crashOnly(1, members(staying)).at(4);
    joining.start(joining.builder().endpoint(joining.member.endpoint()));
    List<Node> all = Stream.concat(link.senders.stream(), Stream.of(joining)).toList();
    transmit(all, 1, 3);
    for (Node node : all) {
      node.picsou.transmitMembers(next);
    }
    assertTrue(link.senders.getLast().picsou.awaitQuacked(4, TIMEOUT));
    link.senders.subList(1, 3).forEach(Node::stop);
    transmit(List.of(link.senders.getFirst(), joining), 5, 9);
    List<String> expected = concat(entries(1, 3), next, entries(5, 9));
    link.receivers.forEach(node -> node.awaitReceived(expected));

    restart(joining, joining.builder().endpoint(joining.member.endpoint()));
    for (Node node : link.receivers) {
      node.picsou.confirm(9);
      restart(node, node.builder());
    }
    transmit(List.of(link.senders.getFirst(), joining), 10, 10);
    link.receivers.forEach(node -> node.awaitReceived(entries(10, 10)));
  }

  @Test
  void aReplicaSkipsWhatItsClusterHasAppliedAndLearnsTheMembers() throws Exception {
    link = new TestLink(folder, 3, Cluster::crashOnly).start();
    Node late = link.receivers.getLast();
    late.stop();
    Cluster next = Cluster.crashOnly(1, members(link.senders.subList(0, 1))).at(1);
    for (Node node : link.senders) {
      node.picsou.transmitMembers(next);
    }
    transmit(link.senders, 2, 4);
    link.receivers.getFirst().awaitReceived(concat(List.of(), next, entries(2, 4)));
    try (Picsou skipping = late.builder().start()) {
      skipping.confirm(3, next);
    }
    late.start();
    late.awaitReceived(entries(4, 4));
  }

  private static void restart(Node node, Picsou.Builder builder) throws IOException {
    node.stop();
    node.start(builder);
  }

  private static List<String> concat(List<String> before, Cluster change, List<String> after) {
    List<String> all = new ArrayList<>(before);
    all.add(change.toString());
    all.addAll(after);
    return all;
  }
}
