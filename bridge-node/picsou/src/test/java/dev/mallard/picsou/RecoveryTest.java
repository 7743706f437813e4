package dev.mallard.picsou;

import static dev.mallard.picsou.TestLink.TIMEOUT;
import static dev.mallard.picsou.TestLink.entries;
import static dev.mallard.picsou.TestLink.transmit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.Waiter;
import dev.mallard.picsou.TestLink.Node;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.host.Instruments;
import dev.mallard.picsou.internal.net.LogLines;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.picsou.internal.wire.PeerMessage;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that crash, lag or stall, through the public API. */
@Tag("LOG-1")
final class RecoveryTest {
  private static final ByteBuffer LARGEST = ByteBuffer.allocate(Picsou.ENTRY_BYTES_MAX);

  @TempDir private Path folder;
  @AutoClose private TestLink link;

  @Test
  void aQuackedEntrySurvivesTheCrashOfEveryReplica() throws Exception {
    link = new TestLink(folder, 1, Cluster::crashOnly).start();
    Node receiver = link.receivers.getFirst();
    transmit(link.senders, 1, 5);
    assertTrue(link.senders.getFirst().picsou.awaitQuacked(5, TIMEOUT));

    // The files of a running replica are what kill -9 leaves.
    Path running = folder.resolve(receiver.key.id());
    Path crashed = folder.resolve("crashed");
    try (Stream<Path> files = Files.walk(running)) {
      for (Path file : files.filter(path -> !path.toString().contains("contacts")).toList()) {
        Files.copy(file, crashed.resolve(running.relativize(file)));
      }
    }
    link.close();

    receiver.start(receiver.builder().dataFolder(crashed));
    receiver.awaitReceived(entries(1, 5));
  }

  @Test
  void aLaggingSenderReportsAnEntryAsQuackedOnlyOnceItHasStoredIt() throws Exception {
    link = new TestLink(folder, 3, Cluster::crashOnly).start();
    Node late = link.senders.getLast();
    transmitLargest(link.senders.subList(0, 2), 1, 7);
    assertTrue(link.senders.getFirst().picsou.awaitQuacked(7, TIMEOUT));
    File store = folder.resolve(late.key.id()).toFile();

    for (long index = 1; index <= 7; index++) {
      transmitLargest(List.of(late), index, index);
      assertTrue(late.picsou.awaitQuacked(index, TIMEOUT));

      // The application may now discard the entry, so a restart must not ask for it again.
      long stored = size(store);
      assertTrue(stored > index * Picsou.ENTRY_BYTES_MAX, stored + " bytes at entry " + index);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReceiverGetsAnUnannouncedChangeOfMembers(boolean staysConnected) throws Exception {
    link = new TestLink(folder, 3, Cluster::crashOnly).start();
    Node late = link.receivers.getLast();
    late.stop();
    Node successor = link.node(true);
    Cluster next = Cluster.crashOnly(1, List.of(successor.member)).at(41);
    transmit(link.senders, 1, 40);
    for (Node node : link.senders) {
      node.picsou.transmitMembers(next);
    }
    assertTrue(link.senders.getFirst().picsou.awaitQuacked(41, TIMEOUT));
    link.senders.forEach(Node::stop);

    if (staysConnected) {
      Node silent = link.senders.getFirst();
      silent.start(silent.builder().dataFolder(folder.resolve("empty")));
    }

    AtomicBoolean mayFetch = new AtomicBoolean();
    late.start(
        late.builder().instrument(new LateFetcher(mayFetch, staysConnected ? 2_000 : 600_000)));
    late.awaitPeers(staysConnected ? 3 : 2);
    mayFetch.set(true);

    List<String> expected = new ArrayList<>(entries(1, 40));
    expected.add(next.toString());
    late.awaitReceived(expected);
  }

  @Test
  void anEntryThatOnlyOneReceiverHasAppliedReachesTheOthersWithoutAResend() throws Exception {
    link = new TestLink(folder, 3, Cluster::crashOnly);
    Node first = link.receivers.getFirst();
    first.start();
    for (Node node : link.senders) {
      node.start(node.builder().instrument(new LossTimeouts(600_000, 600_000)));
    }
    link.senders.forEach(node -> node.awaitPeers(3));
    transmit(link.senders, 1, 12);
    first.awaitReceived(entries(1, 12));
    first.picsou.confirm(12);
    Picsou sender = link.senders.getFirst().picsou;
    String absent = link.receivers.getLast().member.endpoint() + " is not connected";
    Waiter.waitFor("the status", TIMEOUT, () -> sender.status().waitsFor().contains(absent));

    Node second = link.receivers.get(1);
    AtomicBoolean mayFetch = new AtomicBoolean();
    second.start(second.builder().instrument(new LateFetcher(mayFetch, 600_000)));
    second.awaitPeers(4);
    mayFetch.set(true);

    second.awaitReceived(entries(1, 12));
  }

  @Test
  void aNewMemberReplaysMoreThanAWindowBeforeItsOwnChange() throws Exception {
    link = new TestLink(folder, 1, Cluster::crashOnly).start();
    Node joining = link.node(true);
    Cluster next = Cluster.crashOnly(1, List.of(joining.member)).at(13);
    Node leaving = link.senders.getFirst();
    transmitLargest(link.senders, 1, 12);
    leaving.picsou.transmitMembers(next);
    assertTrue(leaving.picsou.awaitQuacked(13, TIMEOUT));
    leaving.stop();

    joining.start(joining.builder().endpoint(joining.member.endpoint()));
    transmitLargest(List.of(joining), 1, 12);
    joining.picsou.transmitMembers(next);
    transmit(List.of(joining), 14, 14);

    assertTrue(joining.picsou.awaitQuacked(14, TIMEOUT));
  }

  @Test
  void aReceiverInMemoryThatConfirmsNothingHoldsTheSenderBack() throws Exception {
    link = new TestLink(folder, 1, Cluster::crashOnly);
    link.isOnDisk = false;
    link.options = Picsou.Builder::withoutSignaturesOrTls;
    Node sender = link.senders.getFirst();
    sender.start();
    try (Picsou receiver = link.receivers.getFirst().builder().start()) {
      receiver.deliver((_, _) -> {});
      sender.awaitPeers(1);

      // 34 entries fill 64 MiB, and the send window holds the others.
      transmitLargest(link.senders, 1, 40);
      assertTrue(sender.picsou.awaitQuacked(34, TIMEOUT));
      assertFalse(sender.picsou.awaitQuacked(40, Duration.ofSeconds(2)));
      Waiter.waitFor("the entries", TIMEOUT, () -> receiver.status().delivered() >= 34);
      assertEquals("incoming entry 1 is not confirmed", receiver.status().waitsFor());

      receiver.confirm(34);
      assertTrue(sender.picsou.awaitQuacked(40, TIMEOUT));
    }
  }

  @Test
  void aHaltedStreamNamesItsCause() throws Exception {
    RuntimeException bug = new IllegalStateException("a bug");
    Instruments failing =
        TestLink.dropping(message -> {
          if (message instanceof PeerMessage.BundleMessage) {
            throw bug;
          }
          return false;
        });
    try (TestLink pair = new TestLink(folder, 1, Cluster::crashOnly)) {
      pair.options = builder -> builder.instrument(failing);
      transmit(pair.start().senders, 1, 1);
      Picsou sender = pair.senders.getFirst().picsou;
      assertSame(
          bug,
          assertThrows(HaltedException.class, () -> sender.awaitQuacked(1, TIMEOUT)).getCause());
    }
  }

  @Test
  void aSenderReportsReceiversThatHaveLostQuackedEntries() throws Exception {
    try (TestLink pair = new TestLink(folder, 1, Cluster::crashOnly);
        LogLines log = new LogLines(SourceStream.class)) {
      pair.isOnDisk = false;
      transmit(pair.start().senders, 1, 3);
      assertTrue(pair.senders.getFirst().picsou.awaitQuacked(3, TIMEOUT));
      pair.receivers.getFirst().stop();
      pair.receivers.getFirst().start();
      transmit(pair.senders, 4, 4);
      Waiter.waitFor(
          "the warning",
          TIMEOUT,
          () -> log.written().stream().anyMatch(line -> line.contains("back from bundle")));
    }
  }

  private record LossTimeouts(int initialMillis, int maxMillis) implements Instruments {
    @Override
    public C3bParameters parameters(C3bParameters defaults) {
      return new C3bParameters(
          1024, 16L << 20, 256, 256, 100, initialMillis, 1_000, maxMillis, 100, 3_000, 64);
    }
  }

  /** Loses the requests that a replica makes because it reaches no sender yet. */
  private record LateFetcher(AtomicBoolean mayFetch, int timeoutMillisMax) implements Instruments {
    @Override
    public C3bParameters parameters(C3bParameters defaults) {
      return new LossTimeouts(1_000, timeoutMillisMax).parameters(defaults);
    }

    @Override
    public PeerTransport transport(PeerTransport network) {
      return TestLink.dropping(
              message -> message instanceof PeerMessage.FetchMessage && !mayFetch.get())
          .transport(network);
    }
  }

  private static long size(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Stream.of(children).mapToLong(RecoveryTest::size).sum();
  }

  private static void transmitLargest(List<Node> nodes, long first, long last)
      throws InterruptedException {
    for (long index = first; index <= last; index++) {
      for (Node node : nodes) {
        assertTrue(node.picsou.awaitCapacity(TIMEOUT), () -> node.picsou.status().toString());
        node.picsou.transmit(index, LARGEST);
      }
    }
  }
}
