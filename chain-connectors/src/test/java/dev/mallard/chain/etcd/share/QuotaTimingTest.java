package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdMember;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Overfills a copy at both extremes of etcd's commit timing. With a batch limit of 1, every write
 * copies the pages that it touches. With an interval of an hour, the reported size is out of date.
 */
@Tag("system")
@Tag("G-4")
final class QuotaTimingTest {
  private static final int QUOTA_BYTES = 16 << 20;

  @TempDir private Path primaryFolder;
  @TempDir private Path copyFolder;

  @ParameterizedTest
  @CsvSource({
    "limit=1, 20000, true",
    "limit=1, 700000, true",
    "limit=1, 1500000, false",
    "interval=1h, 2100, false",
    "interval=1h, 20000, true",
    "interval=1h, 700000, false"
  })
  void aFullCopyNeverRaisesTheAlarm(String timing, int valueBytes, boolean isStaged)
      throws Exception {
    List<String> options =
        List.of("--quota-backend-bytes=" + QUOTA_BYTES, "--backend-batch-" + timing);
    try (EtcdMember first = EtcdMember.start(primaryFolder);
        EtcdMember second = EtcdMember.start(copyFolder, options);
        ClusterFixture primary = new ClusterFixture(first, 1, 2, primaryFolder.resolve("node"));
        ClusterFixture copy = new ClusterFixture(second, 2, 1, copyFolder.resolve("node"))) {
      TwoClusters both = new TwoClusters() {};
      both.one = primary;
      both.two = copy;
      both.start("a/", "a/");
      writeMoreThanTheQuota(primary, valueBytes);
      if (isStaged) {
        primary.compact();
      }

      String refusal = assertThrows(IOException.class, both::exchange).getMessage();

      assertTrue(refusal.contains("the copy is full"), refusal);
      assertEquals(isStaged, copy.sharing.state().applied().staging().isOpen());
      // Only large values may need so much spare capacity that the copy stops early.
      int storedBytesMin = valueBytes < 64_000 ? QUOTA_BYTES / 3 * 2 : valueBytes;
      assertTrue(copy.etcd.status().inUseBytes() > storedBytesMin, refusal);
      assertTrue(TwoClusters.promoteAtAnyRisk(copy.sharing).isWhole());
      copy.compact();
      copy.put("a/client", "works");
      // The log also shows an alarm that has been cleared since.
      assertFalse(Files.readString(copyFolder.resolve("etcd.log")).contains("NOSPACE"));
    }
  }

  private static void writeMoreThanTheQuota(ClusterFixture side, int valueBytes)
      throws IOException {
    Bytes value = Bytes.wrap(new byte[valueBytes]);
    for (int written = 0; written <= QUOTA_BYTES; ) {
      Transaction writes = new Transaction();
      for (int end = written + 250_000; written < end; written += valueBytes) {
        writes.put(Key.of("a/" + written), value);
      }
      side.etcd.commit(writes);
    }
  }
}
