package dev.mallard.chain.etcd.share;

import static dev.mallard.chain.etcd.share.Promotion.Risk.CHANGES_IN_FLIGHT;
import static dev.mallard.chain.etcd.share.Promotion.Risk.DIFFERING_KEYS;
import static dev.mallard.chain.etcd.share.Promotion.Risk.UNFENCED_PRIMARY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.etcd.share.Clerk.NodeReporter;
import dev.mallard.chain.spi.IncomingStream;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the preconditions and the results of promoting a copy. */
@Tag("system")
final class FailoverTest extends TwoClusters {
  /**
   * Starts a mirror, then changes keys on the primary and compacts its history before the changes
   * are sent, which forces a new snapshot. Returns the copy's keys and values from before these
   * changes.
   */
  private Map<String, String> beginResync() throws IOException {
    putMany("a/k", 9_000); // three pages
    start("a/", "b/");
    Map<String, String> before = two.keys("b/");
    Transaction writes = new Transaction().delete(KeyRange.of(Key.of("a/k7")));
    for (int i = 10; i < 40; i++) {
      writes.put(Key.of("a/k" + i), "changed");
    }
    one.etcd.commit(writes.put(Key.of("a/a"), "2").put(Key.of("a/z"), "2"));
    one.compact();
    return before;
  }

  private void relayOneBlock() throws IOException {
    while (!one.relayTo(two)) {
      one.capture.step();
    }
  }

  @Test
  void aResyncChangesNothingUntilAllOfItHasArrived() throws IOException {
    Map<String, String> before = beginResync();
    int pages = 0;
    for (relayOneBlock(); two.sharing.state().applied().staging().isOpen(); relayOneBlock()) {
      assertEquals(before, two.keys("b/"));
      assertTrue(two.sharing.state().isConsistent());
      pages++;
    }
    assertTrue(pages > 1);
    assertEquals(one.keys("a/"), two.keys("b/"));
    assertEquals(Map.of(), two.keys("mallard/shared/1/staged/"));
  }

  @Test
  void aPromotionDuringAResyncHasTheLastConsistentRevision() throws Exception {
    Map<String, String> before = beginResync();
    RecoveryPoint point = two.status().point();
    relayOneBlock();
    relayOneBlock();
    assertEquals(point, promoteWithoutThePrimary());
    assertEquals(before, two.keys("b/"));
    assertEquals(0, two.etcd.range(Staging.keys(two.sharing), 1, EtcdClient.NOW).count());
  }

  @Test
  void aSkippedValueAndAnUnfencedPrimaryMustEachBeAccepted() throws IOException {
    start("a/", "b/");
    one.put("a/huge", "x".repeat(Change.VALUE_BYTES_MAX + 1));
    settle();
    assertRefusedFor(
        DIFFERING_KEYS, promotion(two.sharing, Duration.ZERO, CHANGES_IN_FLIGHT, UNFENCED_PRIMARY));
    Set<Promotion.Risk> others = Set.of(CHANGES_IN_FLIGHT, DIFFERING_KEYS);
    // Without authentication, even a reachable primary cannot be fenced.
    for (Optional<Sharing> primary : List.of(Optional.<Sharing>empty(), Optional.of(one.sharing))) {
      assertRefusedFor(
          UNFENCED_PRIMARY, new Promotion(two.sharing, primary, others, Duration.ZERO, _ -> {}));
    }
    promotion(two.sharing, Duration.ZERO, CHANGES_IN_FLIGHT, UNFENCED_PRIMARY, DIFFERING_KEYS)
        .run();
    assertTrue(two.sharing.rules().isPrimary());
  }

  private void assertRefusedFor(Promotion.Risk risk, Promotion promotion) throws IOException {
    String refusal = assertThrows(IOException.class, promotion::run).getMessage();
    assertTrue(refusal.endsWith("--accept " + risk), refusal);
    assertTrue(two.sharing.rules().isCopy());
  }

  @Test
  void promotionCompletesAnInterruptedReplay() throws IOException {
    start("a/", "b/");
    Sharing.State state = two.sharing.state();
    RecoveryPoint target = new RecoveryPoint(state.rules().term(), 1_000, true, 1);
    Transaction crashed = new Transaction().put(Key.of("b/a"), "done");
    for (int page = 0; page < 2; page++) {
      List<Change> changes =
          Stream.of(page == 0 ? "a" : "c", page == 0 ? "b" : "d")
              .map(key ->
                  Change.of(
                      Change.Kind.PUT, 0, KeyRange.of(Key.of(key)), Key.of("new").toBytes(), 9))
              .toList();
      crashed.put(
          Staging.key(two.sharing, page), Protos.bytes(new Batch(changes, target).toProto()));
    }
    ApplyProgress interrupted =
        state
            .applied()
            .withStaging(
                new Staging(0, 2, target, 0, 1, 0, 0), state.applied().point().asInconsistent());
    two.etcd.commit(crashed.put(two.sharing.appliedKey(), interrupted.toBytes()));

    assertEquals(target, promoteAtAnyRisk(two.sharing));
    assertEquals(Map.of("a", "done", "b", "new", "c", "new", "d", "new"), two.keys("b/"));
  }

  @Test
  void aSecondStartKeepsTheCopyPromotableAndRewritesOnlyWhatDiffers() throws IOException {
    putMany("a/k", 40);
    start("a/", "b/");
    two.put("b/k3", "stray");
    declareMirror("a/", "b/");
    for (int round = 0; round < 10; round++) {
      assertTrue(two.sharing.state().isConsistent());
      two.capture.step();
      two.relayTo(one);
      one.capture.step();
      one.relayTo(two);
    }
    settle();
    assertEquals(one.keys("a/"), two.keys("b/"));
    assertEquals(1, two.get("b/k4").version());
  }

  @Test
  void theFirstSnapshotIsNotPromotedUnlessItIsForced() throws IOException {
    start("other/", "other/");
    putMany("a/k", 40);
    declareMirror("a/", "b/");
    two.capture.step();
    two.relayTo(one);
    while (two.keys("b/").isEmpty()) {
      relayOneBlock();
    }
    String refusal = assertThrows(IOException.class, this::promoteWithoutThePrimary).getMessage();
    assertTrue(refusal.contains("snapshot"), refusal);
  }

  /** Promotes the copy while its node reports that it holds no changes. */
  private RecoveryPoint promoteWithoutThePrimary() throws Exception {
    two.put("mallard/clerk", "a node");
    long applied = two.ledgerClient.link(two.sharing.other()).accepted().bundles();
    NodeReporter reporter = new NodeReporter(two.sharing, new RsmId(1_000_002).asAddress());
    Duration quiet = Duration.ofSeconds(Promotion.QUIET_SECONDS);
    return runWhile(
        promotion(two.sharing, quiet, UNFENCED_PRIMARY),
        () -> reporter.round(_ -> Optional.of(new IncomingStream(applied, applied, false))));
  }

  /**
   * Queues three clients for an etcd lock on the primary, so that their queue order differs from
   * the sort order of their keys. Returns their lease ids in queue order.
   */
  private List<Long> queueLockContenders(String lock, long firstLease) throws IOException {
    List<Long> queue = List.of(firstLease + 2, firstLease, firstLease + 1);
    for (long lease : queue) {
      one.etcd.grant(lease, 600);
      one.etcd.commit(
          new Transaction()
              .put(Key.of(lock + Long.toHexString(lease)), Bytes.ofUnsignedLong(lease), lease));
    }
    return queue;
  }

  private void assertQueue(List<Long> expected, String lock) throws IOException {
    List<KeyValue> contenders =
        two.etcd.range(KeyRange.below(Key.of(lock)), 10, EtcdClient.NOW).found().values().stream()
            .sorted(Comparator.comparingLong(KeyValue::createRevision))
            .toList();
    assertEquals(expected, contenders.stream().map(KeyValue::lease).toList());
    assertEquals(expected, contenders.stream().map(pair -> pair.value().toLong()).toList());
    assertEquals(
        expected.size(), contenders.stream().map(KeyValue::createRevision).distinct().count());
  }

  @Test
  void locksKeepTheirOwnerAndTheirQueue() throws IOException {
    List<Long> bySnapshot = queueLockContenders("a/first/", 0x100);
    start("a/", "b/");
    List<Long> byChanges = queueLockContenders("a/second/", 0x200);
    settle();
    promoteAtAnyRisk(two.sharing);
    assertQueue(bySnapshot, "b/first/");
    assertQueue(byChanges, "b/second/");
  }

  @Test
  void contenderDeletedBeforeACrashIsRestoredFromItsLeaseNote() throws IOException {
    start("a/", "b/");
    List<Long> queue = queueLockContenders("a/lock/", 0x300);
    settle();
    Key key = Key.of("b/lock/300");
    Key note = Leases.prefix(two.sharing).plus(key);
    Bytes moved =
        Protos.bytes(
            Leases.read(two.etcd.get(note).orElseThrow()).toBuilder()
                .setMovedValue(Protos.of(Bytes.ofUnsignedLong(0x300))));
    two.etcd.commit(new Transaction().put(note, moved).delete(KeyRange.of(key)));
    promoteAtAnyRisk(two.sharing);
    assertQueue(queue, "b/lock/");
  }

  @Test
  void promotionIsRefusedWhileASlowWriterUsesThePrimary() throws Exception {
    start("a/", "b/");
    two.put("mallard/clerk", "a node");
    CompletableFuture<String> refusal =
        CompletableFuture.supplyAsync(() ->
            assertThrows(
                    IOException.class,
                    () -> promotion(two.sharing, Duration.ofMinutes(1), UNFENCED_PRIMARY).run())
                .getMessage());
    while (two.sharing.state().probeRevision() == 0 && !refusal.isDone()) {
      Thread.onSpinWait();
    }
    long appliedBeforeProbe = two.sharing.state().appliedRevision();
    exchange();
    assertTrue(
        two.sharing.state().appliedRevision() > appliedBeforeProbe, "the probe gets a heartbeat");
    one.put("a/slow", "x");
    exchange();
    assertTrue(refusal.get().contains("are still arriving"));
  }

  @Test
  void kubernetesIsUnhealthyUntilItsRevisionIsBumped() throws IOException {
    one.put("/registry/pods/a", "x");
    start("", "");
    long revision = promoteAtAnyRisk(two.sharing).revision();
    RevisionBump bump = RevisionBump.pending(two.sharing).orElseThrow();
    assertTrue(bump.amount() >= revision + 1_000_000_000);
    assertEquals(Optional.of(bump.trouble()), two.status().trouble());
    two.status().dismiss(two.sharing);
    assertEquals(Optional.empty(), RevisionBump.pending(two.sharing));
  }

  @Test
  void verifyReportsEachKindOfDifferenceAndIgnoresLaterWrites() throws IOException {
    putMany("a/k", 300);
    one.etcd.commit(new Transaction().put(Key.of("a/leased"), Bytes.of(1), one.etcd.grant(0, 600)));
    start("a/", "b/");
    one.put("a/later", "x");
    Verification equal = Verification.of(one.sharing, two.sharing, false);
    assertEquals(List.of(301L, 0L), List.of(equal.keys(), equal.differences()));

    two.delete("b/k299");
    two.put("b/k5", "other");
    two.put("b/stray", "x");
    two.etcd.commit(new Transaction().put(Key.of("b/leased"), Bytes.of(1)));
    assertEquals(
        Map.of(
            Key.of("a/k299"), "missing on the copy",
            Key.of("a/k5"), "the values differ",
            Key.of("a/leased"), "the leases differ",
            Key.of("a/stray"), "only on the copy"),
        Verification.of(one.sharing, two.sharing, false).first());
    assertThrows(IOException.class, () -> Verification.of(two.sharing, one.sharing, false));
  }
}
