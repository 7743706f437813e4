package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.fixture.Seeds;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests two-way replication between two etcd clusters. Only cluster {@code one} writes the key
 * prefix {@code 1/}, only cluster {@code two} writes {@code 2/}, and both write {@code s/}.
 */
@Tag("system")
final class ReconcileTest extends TwoClusters {
  private static final List<Share> SHARES =
      List.of(share("1/", Share.Way.OUT), share("2/", Share.Way.IN), share("s/", Share.Way.BOTH));

  private static Share share(String prefix, Share.Way way) {
    return new Share(Key.of(prefix), Key.of(prefix), way);
  }

  private void start() throws IOException {
    one.sharing.declare(Rules.of(Rules.Kind.RECONCILE, SHARES));
    two.sharing.declare(Rules.of(Rules.Kind.RECONCILE, one.sharing.rules().mirrored()));
    settle();
  }

  @Test
  void nothingIsReplicatedWhileTheRulesDiffer() throws IOException {
    one.put("1/a", "x");
    one.sharing.declare(Rules.of(Rules.Kind.RECONCILE, SHARES));
    two.sharing.declare(Rules.of(Rules.Kind.RECONCILE, SHARES));
    settle();
    assertEquals(Map.of(), two.keys(""));
    assertTrue(one.status().trouble().orElseThrow().what().contains("no keys replicate"));
    start();
    assertEquals(Map.of("1/a", "x"), two.keys(""));
  }

  @Test
  void sequentialWritesDoNotConflict() throws IOException {
    one.put("s/same", "x");
    two.put("s/same", "x");
    start();
    for (ClusterFixture writer : List.of(one, two, two, one, two)) {
      writer.put("s/same", "of " + writer.outgoing);
      writer.put("s/brief", "x");
      writer.delete("s/brief");
      settle();
    }
    start();
    assertEquals(Map.of("same", "of " + two.outgoing), one.keys("s/"));
    assertEquals(6, one.get("s/same").version());
    assertEquals(0, one.status().findingsCount() + two.status().findingsCount());
  }

  @Test
  void higherVersionWinsAndBothSidesRecordAFinding() throws IOException {
    start();
    one.put("s/k", "once");
    two.put("s/k", "first");
    two.put("s/k", "second");
    settle();
    for (ClusterFixture side : List.of(one, two)) {
      assertEquals("second", side.get("s/k").text());
      assertTrue(
          side.status().findings().get(Key.of("s/k")).endsWith("of chain 1 has lost: \"once\""));
    }
  }

  @Test
  void manyKeysOfBothKindsFitEtcdsLimits() throws IOException {
    start();
    Transaction writes = new Transaction();
    IntStream.range(0, 5_000)
        .forEach(i -> writes.put(Key.of((i % 20 == 0 ? "s/" : "1/") + i), "v"));
    one.etcd.commit(writes);
    settle();
    assertEquals(5_000, two.keys("").size());
  }

  static IntStream seeds() {
    return Seeds.range(0, 4).mapToInt(Math::toIntExact);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void clustersConvergeUnderRandomInterleavings(int seed) throws IOException {
    start();
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 1; i <= 200; i++) {
      boolean isOne = random.nextBoolean();
      ClusterFixture side = isOne ? one : two;
      String key =
          (random.nextInt(5) == 0 ? side.ledgerClient.rsm() + "/" : "s/") + random.nextInt(3);
      switch (random.nextInt(24)) {
        case 0 -> side.compact();
        case 1 -> side.capture.close();
        case 2 ->
            side.sharing.declare(Rules.of(Rules.Kind.RECONCILE, side.sharing.rules().shares()));
        case 3, 4, 5 -> side.delete(key);
        case 6, 7, 8, 9, 10 -> side.put(key, "v" + i);
        case 11, 12, 13, 14, 15, 16 -> side.relayTo(isOne ? two : one);
        default -> side.capture.step();
      }
      if (i % 25 == 0) {
        settle();
        assertEquals(one.keys(""), two.keys(""), "after step " + i);
      }
    }
  }

  @Test
  void byzantineClusterCannotWriteOutsideItsShares() throws IOException {
    one.put("1/mine", "x");
    one.put("s/shared", "x");
    one.put("private", "x");
    start();
    Map<String, String> before = one.keys("");
    KeyRange all = KeyRange.below(Key.EMPTY);
    KeyRange some = KeyRange.of(Key.of("mine"));
    List<Change> forgedChanges =
        List.of(
            Change.of(Change.Kind.PUT, 0, some, Bytes.of(1), Long.MAX_VALUE),
            Change.of(Change.Kind.PUT, 3, some, Bytes.of(1), Long.MAX_VALUE),
            Change.of(Change.Kind.PUT, 2, some, Bytes.of(1), Long.MAX_VALUE)
                .withVersion(Long.MAX_VALUE, 0),
            Change.of(Change.Kind.DELETE, 2, all, Bytes.EMPTY, Long.MAX_VALUE),
            Change.of(Change.Kind.DELETE, 1, all, Bytes.EMPTY, 1),
            Change.of(
                Change.Kind.DELETE, 1, new KeyRange(Key.of("z"), Key.of("a")), Bytes.EMPTY, 1));
    RecoveryPoint point = new RecoveryPoint(one.sharing.rules().term(), 1, true, 0);
    for (Change forgedChange : forgedChanges) {
      forge(Envelope.of(new Batch(List.of(forgedChange), point)));
    }
    forge(Bytes.fromHexString("0x0affffffffffffffffffffff"));
    settle();
    two.ledgerClient.send(
        one.ledgerClient.rsm(),
        List.of(new LedgerMessage(BridgeAddress.ZERO, BridgeAddress.ZERO, 0, Bytes.of(1))));
    two.relayTo(one);
    assertEquals(List.of(Outcome.FAILED), one.sharing.state().applied().outcomes());
    assertEquals(before, one.keys(""));
    assertTrue(one.status().findings().get(Key.EMPTY).contains("against the rules"));
    two.put("2/honest", "x");
    settle();
    assertEquals("x", one.get("2/honest").text());
  }

  @Test
  void snapshotsTriggeredByTheOtherSideAreRateLimited() throws IOException {
    start();
    long before = one.ledgerClient.link(two.ledgerClient.rsm()).sent().count();
    for (int i = 0; i < 20; i++) {
      two.sharing.declare(Rules.of(Rules.Kind.RECONCILE, two.sharing.rules().shares()));
      two.capture.step();
      two.relayTo(one);
      one.capture.step();
      one.capture.step();
    }
    assertTrue(one.ledgerClient.link(two.ledgerClient.rsm()).sent().count() - before < 5);
  }

  @Test
  void changingOnlyTheContractGasKeepsTheTerm() {
    Rules before = Rules.ofContract(BridgeAddress.ZERO, 1, Key.of("out/"), Key.of("in/"));
    assertEquals(
        before.term(),
        Rules.ofContract(BridgeAddress.ZERO, 2, Key.of("out/"), Key.of("in/"))
            .replacing(before)
            .term());
    assertNotEquals(
        before.term(),
        Rules.ofContract(BridgeAddress.ZERO, 1, Key.of("more/"), Key.of("in/"))
            .replacing(before)
            .term());
  }

  private void forge(Bytes payload) throws IOException {
    two.ledgerClient.send(
        one.ledgerClient.rsm(),
        List.of(
            new LedgerMessage(two.ledgerClient.rsm().asAddress(), BridgeAddress.ZERO, 0, payload)));
  }
}
