package dev.mallard.picsou;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.TestPorts;
import dev.mallard.fixture.Waiter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Defines a link between two clusters of one replica, and writes both replicas' data folders. The
 * receiver holds entries 1 to 3, and a change of the sender's stake at index 4, none of which its
 * application has confirmed. The sender also holds entries 5 and 6, which it could not send.
 */
final class JournalSample {
  private final Path folder;
  private final boolean isSigned;
  private final Member sender = new Member(key(1).id(), 1, "127.0.0.1:" + TestPorts.free());
  private final Member receiver = new Member(key(2).id(), 1, "127.0.0.1:" + TestPorts.free());

  JournalSample(Path folder, boolean isSigned) {
    this.folder = folder;
    this.isSigned = isSigned;
  }

  /** Writes the folders {@code signed} and {@code unsigned} into the given folder. */
  public static void main(String[] args) throws Exception {
    new JournalSample(Path.of(args[0], "signed"), true).write();
    new JournalSample(Path.of(args[0], "unsigned"), false).write();
  }

  private void write() throws Exception {
    try (Picsou source = startSender()) {
      try (Picsou _ = startReceiver()) {
        Waiter.waitFor("the peer", TestLink.TIMEOUT, () -> source.status().connectedPeers() > 0);
        transmit(source, 1, 3);
        source.transmitMembers(cluster(1, new Member(sender.id(), 5, sender.endpoint())).at(4));
        assertTrue(source.awaitQuacked(4, TestLink.TIMEOUT));
        Path contacts = folder.resolve("sender/contacts");
        Waiter.waitFor("the contacts", TestLink.TIMEOUT, () -> Files.exists(contacts));
      }
      transmit(source, 5, 6);
      // The library reports no entry as stored before it is quacked. The test checks that they are.
      source.awaitQuacked(6, Duration.ofSeconds(3));
    }
  }

  static void transmit(Picsou source, long first, long last) throws InterruptedException {
    for (long index = first; index <= last; index++) {
      source.transmit(index, TestLink.bytes("entry " + index));
    }
  }

  Picsou startSender() throws IOException {
    return start(Picsou.builder(key(1), cluster(1, sender), cluster(2, receiver)), "sender");
  }

  Picsou startReceiver() throws IOException {
    return start(Picsou.builder(key(2), cluster(2, receiver), cluster(1, sender)), "receiver");
  }

  private Picsou start(Picsou.Builder builder, String name) throws IOException {
    return (isSigned ? builder : builder.withoutSignatures())
        .dataFolder(folder.resolve(name))
        .start();
  }

  private Cluster cluster(long id, Member member) {
    return isSigned
        ? Cluster.byzantine(id, List.of(member))
        : Cluster.crashOnly(id, List.of(member));
  }

  private static MemberKey key(int seed) {
    byte[] secret = new byte[32];
    Arrays.fill(secret, (byte) seed);
    return MemberKey.of(secret);
  }
}
