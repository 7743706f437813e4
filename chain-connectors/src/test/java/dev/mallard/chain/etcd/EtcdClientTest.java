package dev.mallard.chain.etcd;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the client against a real etcd member. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
final class EtcdClientTest {
  private static final int MIB = 1 << 20;
  private static final int BACKLOG_MIB = 64;

  @AutoClose private EtcdMember member;
  @AutoClose private EtcdClient etcd;

  @BeforeAll
  void startMember(@TempDir Path folder) throws Exception {
    member = EtcdMember.start(folder, "http", "", List.of("--max-request-bytes=" + 8 * MIB));
    etcd = new EtcdClient(member.url());
  }

  private static long put(EtcdClient etcd, String key, int bytes) throws IOException {
    return etcd.commit(new Transaction().put(Key.of(key), Bytes.wrap(new byte[bytes])))
        .orElseThrow();
  }

  private static void assertFails(String expectedText, Executable call) {
    String message = assertThrows(IOException.class, call).getMessage();
    assertTrue(message.contains(expectedText), message);
  }

  @Test
  void readsAndWatchesReportTheCreateRevision() throws IOException {
    long created = put(etcd, "made", 1);
    long changed = put(etcd, "made", 2);
    KeyValue expected = new KeyValue(Key.of("made"), Bytes.of(0, 0), changed, 2, 0, created);
    assertEquals(expected, etcd.get(Key.of("made")).orElseThrow());
    try (EtcdWatch watch = etcd.watch(KeyRange.of(Key.of("made")), changed)) {
      assertEquals(expected, watch.take());
      assertFalse(watch.hasMoreOf(changed));
    }
  }

  @Test
  void responsesAndChangesOverSixMiBAreRejected() throws IOException {
    long first = put(etcd, "long/a", 4 * MIB);
    put(etcd, "long/b", 7 * MIB);
    KeyRange both = KeyRange.below(Key.of("long/"));
    assertEquals(
        List.of(Key.of("long/a")),
        List.copyOf(etcd.range(both, 2, EtcdClient.NOW).found().keySet()));
    assertFails("long/b exceeds 6 MiB", () -> etcd.get(Key.of("long/b")));
    try (EtcdWatch watch = etcd.watch(both, first)) {
      assertEquals(4 * MIB, watch.take().value().size());
      assertFails("exceeds 6 MiB", watch::take);
    }
  }

  /**
   * etcd can send a watch's large backlog in one response, so the client must parse the response
   * without holding all of it in memory.
   */
  @Test
  void aBacklogLargerThanTheHeapIsReadAndTheProcessEnds(@TempDir Path folder) throws Exception {
    long first = put(etcd, "backlog", MIB / 4);
    for (int i = 1; i < 4 * BACKLOG_MIB; i++) {
      put(etcd, "backlog", MIB / 4);
    }
    Path log = folder.resolve("reader.log");
    Process reader =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx24m",
                "-XX:MaxDirectMemorySize=16m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                SlowReader.class.getName(),
                member.url().toString(),
                Long.toString(first))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertTrue(reader.waitFor(2, TimeUnit.MINUTES), "the reader process has not exited");
      assertEquals(0, reader.exitValue(), Files.readString(log));
    } finally {
      reader.destroyForcibly();
    }
  }

  /**
   * A program that makes other calls while its watch is unread, and then exits without closing the
   * client.
   */
  static final class SlowReader {
    private SlowReader() {}

    static void main(String[] args) throws IOException {
      EtcdClient etcd = new EtcdClient(URI.create(args[0]));
      long first = Long.parseLong(args[1]);
      EtcdWatch watch = etcd.watch(KeyRange.of(Key.of("backlog")), first);
      watch.peek();
      for (int i = 0; i < 4 * BACKLOG_MIB; i++) {
        assertTrue(etcd.get(Key.of("backlog")).isPresent());
      }
      for (int i = 0; i < 4 * BACKLOG_MIB; i++) {
        assertEquals(first + i, watch.take().revision());
      }
    }
  }

  @Test
  void anInterruptOrClosingTheClientEndsAWatch() throws IOException {
    EtcdClient other = new EtcdClient(member.url());
    try (EtcdWatch watch = other.watch(KeyRange.of(Key.of("quiet")), EtcdClient.NOW)) {
      Thread.currentThread().interrupt();
      assertThrows(InterruptedIOException.class, watch::take);
      assertTrue(Thread.interrupted());
      other.close();
      assertThrows(IOException.class, watch::take);
    }
  }

  @Test
  void aFullMemberIsMadeWritableAgain(@TempDir Path folder) throws Exception {
    try (EtcdMember small =
            EtcdMember.start(folder, "http", "", List.of("--quota-backend-bytes=" + 4 * MIB));
        EtcdClient client = new EtcdClient(small.url())) {
      assertEquals(List.of(), client.status().alarms());
      assertFails(
          "database space exceeded",
          () -> waitFor("a refusal", Duration.ofMinutes(1), () -> put(client, "k", MIB / 4) < 0));
      EtcdStatus full = client.status();
      assertEquals(List.of("NOSPACE"), full.alarms());
      assertEquals(4 * MIB, full.quotaBytes());
      assertNotEquals(0, full.memberId());
      assertEquals(client.read().revision(), full.revision());
      assertTrue(
          full.dbBytes() >= full.inUseBytes() && full.inUseBytes() > 3 * MIB, full.toString());

      client.compact(full.revision());
      client.compact(full.revision());
      try (EtcdWatch watch = client.watch(KeyRange.of(Key.of("k")), 2)) {
        assertTrue(assertThrows(EtcdException.class, watch::take).isCompacted());
      }
      client.defragment();
      assertTrue(client.status().dbBytes() < MIB);
      client.disarmNoSpace();
      assertEquals(List.of(), client.status().alarms());
      assertEquals(full.revision() + 1, put(client, "k", 1));

      small.restart("--quota-backend-bytes=-1");
      assertEquals(Long.MAX_VALUE, client.status().quotaBytes());
    }
  }

  @ParameterizedTest
  @CsvSource({"1024, 66", "1025, 64", "4096, 64", "4097, 2"})
  void nestedTransactionsStayWithinTheOperationLimit(int writes, int conditions)
      throws IOException {
    Key prefix = Key.of("nested/" + writes + "-" + conditions + "/");
    Transaction large = new Transaction();
    IntStream.range(0, conditions).forEach(i -> large.ifUnchanged(prefix.plus("k" + i), 0));
    IntStream.range(0, writes).forEach(i -> large.put(prefix.plus("k" + i), "v"));
    assertTrue(etcd.commit(large).isPresent());
    assertEquals(writes, etcd.range(KeyRange.below(prefix), 1, EtcdClient.NOW).count());
    assertTrue(etcd.commit(large).isEmpty());
  }
}
