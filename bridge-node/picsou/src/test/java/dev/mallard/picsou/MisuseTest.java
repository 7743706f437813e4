package dev.mallard.picsou;

import static dev.mallard.picsou.TestLink.TIMEOUT;
import static dev.mallard.picsou.TestLink.bytes;
import static dev.mallard.picsou.TestLink.entries;
import static dev.mallard.picsou.TestLink.transmit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.TestLink.Node;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A wrong use of the API gets an error that names it, and loses nothing. */
final class MisuseTest {
  @TempDir private Path folder;
  @AutoClose private TestLink link;
  private Node sender;
  private Node receiver;

  @BeforeEach
  void createClusters() {
    link = new TestLink(folder, 1, Cluster::crashOnly);
    sender = link.senders.getFirst();
    receiver = link.receivers.getFirst();
  }

  private static void refused(String text, Executable call) {
    refused(IllegalArgumentException.class, text, call);
  }

  private static void refused(Class<? extends Exception> type, String text, Executable call) {
    String message = assertThrows(type, call).getMessage();
    assertTrue(message.contains(text), message);
  }

  @Test
  void impossibleClustersAreRefused() {
    Member member = sender.member;
    refused("host:port", () -> new Member(member.id(), 1, "nowhere"));
    refused("MemberKey.id()", () -> new Member("node-a", 1, member.endpoint()));
    refused("cluster's id", () -> Cluster.crashOnly(0, List.of(member)));
    refused("negative stake", () -> new Member(member.id(), -1, member.endpoint()));
    refused("total stake", () -> Cluster.byzantine(1, List.of()));
    refused("share the key", () -> Cluster.crashOnly(1, List.of(member, member)));
    refused("2u + r + 1", () -> new Cluster(1, List.of(member), 1, 0, 0));
    Member neighbour = new Member(receiver.key.id(), 1, member.endpoint());
    refused("share the endpoint", () -> Cluster.crashOnly(1, List.of(member, neighbour)));
    refused(
        "share the endpoint",
        sender.builder(link.source, Cluster.crashOnly(2, List.of(neighbour)))::start);
    refused("32 bytes", () -> MemberKey.of(new byte[3]));
  }

  @Test
  void aClusterAndAKeySurviveTheirEncoding() {
    Cluster cluster = Cluster.byzantine(7, List.of(sender.member, receiver.member)).at(9);
    byte[] encoded = cluster.toBytes();
    assertEquals(cluster, Cluster.fromBytes(encoded));
    for (int length = 0; length <= encoded.length + 1; length++) {
      byte[] other = Arrays.copyOf(encoded, length);
      if (length != encoded.length) {
        refused("not the members", () -> Cluster.fromBytes(other));
      }
    }
    assertEquals(sender.key.id(), MemberKey.of(sender.key.secret()).id());
    assertFalse(sender.key.toString().contains(HexFormat.of().formatHex(sender.key.secret())));
  }

  @Test
  void contradictorySettingsAreRefused() {
    refused("dataFolder", Picsou.builder(sender.key, link.source, link.destination)::start);
    refused("dataFolder", sender.builder().inMemory()::start);
    refused("no member", sender.builder(link.destination, link.source)::start);
    refused("both clusters", sender.builder(link.source, link.source)::start);
    refused("resume()", sender.builder(link.source.at(5), link.destination)::start);
    Member heavy = new Member(receiver.key.id(), 4, receiver.member.endpoint());
    refused(
        "needs signatures",
        sender.builder(link.source, Cluster.byzantine(2, List.of(heavy))).withoutSignatures()
            ::start);
  }

  @Test
  void anIpv6AddressIsNamedInBrackets() {
    // No machine has an address of the documentation's range, so nothing is bound.
    refused(
        IOException.class,
        "address [2001:db8::1]:",
        sender.builder().listenHost("2001:db8::1")::start);
  }

  @Test
  void aDataFolderKeepsItsOwnerAndSettings() throws Exception {
    sender.start();
    refused(IOException.class, "has it open", sender.builder()::start);
    refused(
        IOException.class,
        "cannot listen",
        sender.builder().dataFolder(folder.resolve("other"))::start);
    sender.stop();
    refused(
        IOException.class,
        "belongs to",
        receiver.builder().dataFolder(folder.resolve(sender.key.id()))::start);
    refused(IOException.class, "signed link", sender.builder().withoutSignatures()::start);
    Cluster others = Cluster.crashOnly(2, List.of(link.node(false).member));
    refused("transmitMembers", sender.builder(link.source, others)::start);
    sender.start();
    assertEquals(1, sender.picsou.nextIndex());
  }

  @Test
  void anIndexIsRepeatedOnlyWithItsOwnBytes() throws Exception {
    link.start();
    transmit(link.senders, 1, 2);
    assertOnlyFaithfulRepeatsPass();
    assertTrue(sender.picsou.awaitQuacked(2, TestLink.TIMEOUT));
    sender.stop();
    sender.start();
    assertOnlyFaithfulRepeatsPass();
    transmit(link.senders, 3, 3);
    receiver.awaitReceived(entries(1, 3));
  }

  private void assertOnlyFaithfulRepeatsPass() throws InterruptedException {
    refused("other content", () -> sender.picsou.transmit(2, bytes("ENTRY 2")));
    refused("other content", () -> sender.picsou.transmitMembers(link.source.at(1)));
    transmit(link.senders, 1, 2);
  }

  @Test
  void aRepeatThatCannotBeComparedIsRefused() throws Exception {
    sender.start(sender.builder().resume(5, 0));
    refused("nextIndex()", () -> sender.picsou.transmit(1, bytes("numbered from 1 again")));
  }

  @Test
  void aRefusedCallChangesNothing() throws Exception {
    link.start();
    Picsou picsou = sender.picsou;
    refused("next entry is 1", () -> picsou.transmit(2, bytes("gap")));
    refused("must be from 1", () -> picsou.transmit(0, bytes("zero")));
    refused(
        "bytes, got", () -> picsou.transmit(1, ByteBuffer.allocate(Picsou.ENTRY_BYTES_MAX + 1)));
    refused("put 4 of", () -> picsou.transmit(1, 8, out -> out.putInt(1)));
    refused("Cluster.at", () -> picsou.transmitMembers(link.source));
    refused("members of cluster 1", () -> picsou.transmitMembers(link.destination.at(1)));
    refused("has delivered 0", () -> receiver.picsou.confirm(1));
    refused("not in force", () -> receiver.picsou.confirm(1, link.source.at(2)));
    Cluster others = Cluster.crashOnly(1, List.of(link.node(true).member));
    refused("Cluster.at", () -> receiver.picsou.confirm(0, others));
    refused(IllegalStateException.class, "already", () -> picsou.deliver((_, _) -> {}));
    transmit(link.senders, 1, 1);
    receiver.awaitReceived(entries(1, 1));

    picsou.close();
    refused(IllegalStateException.class, "closed", () -> picsou.transmit(2, bytes("late")));
  }

  @Test
  void aReceiverThatThrowsHaltsTheReplicaAndGetsTheEntryAgain() throws Exception {
    sender.start();
    transmit(link.senders, 1, 2);
    IOException failure = new IOException("the application's disk is full");
    AtomicReference<ByteBuffer> kept = new AtomicReference<>();
    try (Picsou picsou = receiver.builder().start()) {
      CompletableFuture<HaltedException> reported = new CompletableFuture<>();
      picsou.deliver(
          new Receiver() {
            @Override
            public void onEntry(long index, ByteBuffer payload) throws IOException {
              if (index == 2) {
                throw failure;
              }
              kept.set(payload);
              picsou.confirm(index);
            }

            @Override
            public void onHalt(HaltedException reason) {
              reported.complete(reason);
            }
          });
      assertSame(failure, reported.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).getCause());
      assertThrows(HaltedException.class, picsou::nextIndex);
    }
    assertThrows(BufferUnderflowException.class, kept.get()::get);
    receiver.start();
    receiver.awaitReceived(entries(2, 2));
  }
}
