package dev.mallard.chain.etcd.share;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyCursor;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests mirroring when both etcd clusters have a small storage quota, and an external client
 * compacts the history of the primary but not of the copy.
 */
@Tag("system")
@Tag("daily")
@Tag("G-4")
final class QuotaTest extends TwoClusters {
  private static final long QUOTA_BYTES = 32 << 20;
  private final SplittableRandom random = new SplittableRandom(1);

  @Override
  List<String> options() {
    return List.of("--quota-backend-bytes=" + QUOTA_BYTES, "--backend-batch-interval=5ms");
  }

  @BeforeEach
  void compactAndDefragment() throws IOException {
    for (ClusterFixture side : List.of(one, two)) {
      side.compact();
      side.etcd.defragment();
    }
  }

  /** Uses only requests that a full cluster accepts, so that the next test can always start. */
  @AfterEach
  void freeSpaceAndClearAlarms() throws IOException {
    for (ClusterFixture side : List.of(one, two)) {
      side.capture.close();
      side.delete("");
      side.etcd.compact(side.etcd.status().revision());
      side.etcd.defragment();
      side.etcd.disarmNoSpace();
    }
  }

  /** Writes {@code transactions} transactions, each with 0.5 MB of random values. */
  private void fill(ClusterFixture side, String prefix, int transactions) throws IOException {
    for (int i = 0; i < transactions; i++) {
      Transaction writes = new Transaction();
      for (int j = 0; j < 25; j++) {
        byte[] value = new byte[20_000];
        random.nextBytes(value);
        writes.put(Key.of(prefix + i + "-" + j), Bytes.wrap(value));
      }
      side.etcd.commit(writes);
    }
  }

  private void assertMirrored() throws IOException {
    assertEquals(0, Verification.of(one.sharing, two.sharing, false).differences());
    assertEquals(List.of(), one.etcd.status().alarms());
    assertEquals(List.of(), two.etcd.status().alarms());
  }

  @Test
  void twoSnapshotsOfMoreThanHalfTheQuotaFillNeitherCluster() throws IOException {
    fill(one, "a/", 38);
    long before = one.sharing.capacity().status().dbBytes();
    assertTrue(before > QUOTA_BYTES / 2);
    start("a/", "a/");
    start("a/", "a/");
    assertMirrored();
    assertTrue(one.sharing.capacity().status().dbBytes() < before + (2 << 20));
  }

  @Test
  void aSnapshotInTheOldFormatStopsBeforeThePrimaryIsFull() throws IOException {
    two.downgrade();
    fill(one, "a/", 38);
    start("a/", "a/");
    // The usage that etcd reports can fall after a commit, so sending may resume for a moment.
    waitFor(
        "the primary pauses the snapshot, accepts a write and reports its quota",
        Duration.ofSeconds(20),
        () -> {
          exchange();
          one.put("a/client", "still works");
          return one.capture.step() == ChangeCapture.StepResult.HELD_UP
              && one.status()
                  .trouble()
                  .filter(trouble -> trouble.what().contains("quota"))
                  .isPresent();
        });
    one.put("a/client", "works during the pause");
  }

  @Test
  void theCopyCompactsItself() throws IOException {
    start("a/", "a/");
    for (int round = 0; round < 20; round++) {
      fill(one, "a/", 4);
      exchange();
      one.etcd.compact(one.status().sentRevision());
    }
    assertMirrored();
  }

  @Test
  void aCopyThatIsTooSmallStopsWithItsRecoveryPointAndCanBePromoted() throws IOException {
    fill(two, "other/", 40);
    one.put("a/first", "x");
    start("a/", "a/");
    fill(one, "a/", 30);
    String refusal = assertThrows(IOException.class, this::exchange).getMessage();
    assertTrue(refusal.contains("--quota-backend-bytes"), refusal);
    assertTrue(two.status().trouble().orElseThrow().what().contains("quota"));
    assertMirrored();
    assertTrue(promoteAtAnyRisk(two.sharing).isWhole());
  }

  @Test
  void anAlarmIsShownAndAPromotionClearsIt() throws IOException {
    start("a/", "a/");
    assertThrows(
        EtcdException.class,
        () -> {
          for (int round = 0; round < 200; round++) {
            fill(two, "history/", 1);
          }
        });
    assertTrue(two.status().trouble().orElseThrow().what().contains("NOSPACE"));
    promoteAtAnyRisk(two.sharing);
    two.put("a/client", "works");
    assertEquals(List.of(), two.etcd.status().alarms());
  }

  /** Resynchronises ever more values, until they no longer fit beside the old ones. */
  @ParameterizedTest
  @ValueSource(ints = {12, 26, 27, 28, 29, 30})
  void aResynchronisationLeavesAPromotableRevision(int transactions) throws IOException {
    fill(one, "a/", transactions);
    start("a/", "a/");
    List<Bytes> before = values(one);
    one.delete("a/");
    one.compact();
    fill(one, "a/", transactions);
    one.compact();
    boolean isComplete = true;
    try {
      exchange();
    } catch (IOException full) {
      assertTrue(
          transactions > 12 && full.getMessage().contains("the copy is full"), full.getMessage());
      isComplete = false;
    }

    assertTrue(promoteAtAnyRisk(two.sharing).isWhole());

    assertTrue(
        values(two).equals(isComplete ? values(one) : before), "the values are of one revision");
    two.put("a/client", "works");
  }

  /** Attaching a key to its lease stores its value a second time. */
  @Test
  void aCopyThatIsMostlyLeasedValuesCanBePromoted() throws IOException {
    long lease = one.etcd.grant(0, 600);
    for (int i = 0; i < 200; i++) {
      one.etcd.commit(
          new Transaction().put(Key.of("a/" + i), Bytes.wrap(new byte[100_000]), lease));
    }
    start("a/", "a/");

    promoteAtAnyRisk(two.sharing);

    assertEquals(lease, two.get("a/99").lease());
    two.compact();
    two.put("a/client", "works");
  }

  @Test
  void anAlarmIsShownAfterAnInterruptedUnshare() throws IOException {
    one.etcd.commit(new Transaction().put(Key.of("a/k"), Bytes.of(1), one.etcd.grant(0, 600)));
    start("a/", "a/");
    Rules ended = Rules.of(Rules.Kind.NOTHING, List.of());
    two.etcd.commit(new Transaction().put(two.sharing.rulesKey(), ended.toBytes()));
    assertThrows(
        EtcdException.class,
        () -> {
          for (int round = 0; round < 200; round++) {
            fill(two, "history/", 1);
          }
        });

    assertTrue(two.status().trouble().orElseThrow().what().contains("NOSPACE"));

    two.sharing.releaseCopy();
    assertEquals(List.of(), two.etcd.status().alarms());
  }

  private static List<Bytes> values(ClusterFixture side) throws IOException {
    List<Bytes> values = new ArrayList<>();
    KeyCursor keys =
        new KeyCursor(side.etcd, List.of(KeyRange.below(Key.of("a/"))), EtcdClient.NOW);
    while (keys.hasNext()) {
      values.add(keys.take().value());
    }
    return values;
  }
}
