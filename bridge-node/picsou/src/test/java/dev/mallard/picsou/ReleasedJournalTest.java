package dev.mallard.picsou;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.Waiter;
import dev.mallard.picsou.internal.net.discovery.ContactFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Continues the link whose data folders a release wrote through {@link JournalSample}. */
final class ReleasedJournalTest {
  @TempDir private Path folder;
  private final List<String> received = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @CsvSource({"5c1ed1e79, signed", "5c1ed1e79, unsigned"})
  void everyStoredEntryIsDeliveredAndTheLinkContinues(String release, String link)
      throws Exception {
    unpack(Path.of("src/test/fixtures", release, link + ".zip"));
    Path contacts = folder.resolve("sender/contacts");
    assertFalse(Files.readAllLines(contacts).isEmpty());
    assertEquals(Files.readAllLines(contacts).size(), new ContactFile(contacts).read().size());
    // Their ports may belong to another program by now.
    Files.delete(contacts);
    Files.deleteIfExists(folder.resolve("receiver/contacts"));

    JournalSample sample = new JournalSample(folder, link.equals("signed"));
    List<String> expected = new ArrayList<>(TestLink.entries(1, 3));
    expected.add("4: stake 5");
    try (Picsou receiver = sample.startReceiver()) {
      receiver.deliver(new Recorder());
      awaitReceived(expected);
      try (Picsou sender = sample.startSender()) {
        assertEquals(7, sender.nextIndex());
        assertThrows(
            IllegalArgumentException.class, () -> sender.transmit(6, TestLink.bytes("other")));
        JournalSample.transmit(sender, 5, 7);
        assertTrue(sender.awaitQuacked(7, TestLink.TIMEOUT));
        expected.addAll(TestLink.entries(5, 7));
        awaitReceived(expected);
      }
    }
  }

  private void awaitReceived(List<String> expected) {
    Waiter.waitFor("the entries", TestLink.TIMEOUT, () -> received.size() >= expected.size());
    assertEquals(expected, received);
  }

  private void unpack(Path archive) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(archive);
        Stream<Path> files = Files.walk(zip.getPath(""))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = folder.resolve(file.toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  private final class Recorder implements Receiver {
    @Override
    public void onEntry(long index, ByteBuffer payload) {
      received.add(index + ": " + StandardCharsets.UTF_8.decode(payload));
    }

    @Override
    public void onMembers(Cluster members) {
      received.add(members.index() + ": stake " + members.members().getFirst().stake());
    }
  }
}
