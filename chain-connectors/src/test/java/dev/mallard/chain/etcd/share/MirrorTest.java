package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Submission;
import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdMethod;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.etcd.AuthRoleGetRequest;
import dev.mallard.chain.generated.etcd.AuthRoleGetResponse;
import dev.mallard.chain.generated.etcd.AuthRoleGrantPermissionRequest;
import dev.mallard.chain.generated.etcd.AuthRoleRevokePermissionRequest;
import dev.mallard.chain.generated.etcd.Permission;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerPruner;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests mirroring from the primary, {@code one}, to its copy, {@code two}. */
@Tag("system")
final class MirrorTest extends TwoClusters {
  @Test
  void everythingIsMirroredButTheBridgesOwnKeys() throws IOException {
    Transaction edges = new Transaction();
    Stream.of("00", "0000", "ff", "ffff")
        .forEach(key -> edges.put(Key.of(Bytes.fromHexString(key)), key));
    one.etcd.commit(edges);
    one.put("mallard0", "just behind the bridge's");
    two.put("stale", "x");
    two.put("a", "x");
    start("", "");
    one.put("empty", "");
    settle();
    assertEquals(6, two.keys("").size());
    assertEquals(one.keys(""), two.keys(""));
    assertEquals(Optional.empty(), two.status().trouble());
  }

  @Test
  void startRefusesToOverwriteKeysOrSkipTheFenceWithoutConsent() throws IOException {
    two.put("a/precious", "x");
    List<Share> shares = List.of(new Share(Key.of("a/"), Key.of("a/"), Share.Way.OUT));
    assertTrue(
        assertThrows(
                IOException.class,
                () -> Mirror.start(one.sharing, two.sharing, shares, false, true))
            .getMessage()
            .contains("--overwrite"));
    assertTrue(
        assertThrows(
                IOException.class,
                () -> Mirror.start(one.sharing, two.sharing, shares, true, false))
            .getMessage()
            .contains("--unfenced"));
    assertEquals(Rules.NONE, two.sharing.rules());
  }

  @Test
  void recoversFromCompactionOfUnsentChangesEvenDuringASnapshot() throws IOException {
    putMany("a/", 100);
    start("a/", "b/");
    one.put("a/7", "changed");
    one.delete("a/3");
    one.compact();
    for (int i = 0; i < 2; i++) {
      one.capture.step();
    }
    assertTrue(one.relayTo(two));
    assertTrue(two.sharing.state().applied().staging().isOpen());
    one.delete("a/0");
    one.compact();
    settle();
    assertEquals(one.keys("a/"), two.keys("b/"));
    assertTrue(two.status().point().isWhole());
    assertEquals(1, two.get("b/50").version(), "an unchanged key is not rewritten");
  }

  @Test
  void longestValueIsReplicatedAndALongerOneIsReported() throws IOException {
    String key = "k".repeat(Change.KEY_BYTES_MAX);
    one.put("a/j" + key, "a key that is too long");
    one.put("a/" + key, "x".repeat(Change.VALUE_BYTES_MAX));
    start("a/", "b/");
    one.etcd.commit(
        new Transaction()
            .put(
                Key.of("a/" + key),
                Bytes.wrap(new byte[Change.VALUE_BYTES_MAX]),
                one.etcd.grant(0, 600)));
    one.put("a/huge", "x".repeat(Change.VALUE_BYTES_MAX + 1));
    one.put("a/next", "x");
    settle();
    assertEquals(Set.of(key, "next"), two.keys("b/").keySet());
    assertEquals(2, two.get("b/" + key).version());
    assertEquals(2, two.status().findingsCount());
    assertTrue(one.status().findings().get(Key.of("a/huge")).contains("too long"));
  }

  @Test
  void transactionIsAppliedAtomicallyOrStagedUntilComplete() throws IOException {
    start("a/", "b/");
    one.put("a/before", "x");
    putMany("a/x", Batch.CHANGES_MAX);
    settle();
    assertEquals(two.get("b/x0").revision(), two.get("b/x9999").revision());
    putMany("a/y", Batch.CHANGES_MAX + 1);
    one.capture.step();
    one.relayTo(two);
    assertEquals(Map.of(), two.keys("b/y"));
    one.capture.close(); // Simulates a takeover by another node mid-transaction.
    settle();
    assertEquals(one.keys("a/"), two.keys("b/"));
    assertEquals(1, two.get("b/y9999").version());
    one.delete("a/");
    settle();
    assertEquals(Map.of(), two.keys("b/"));
  }

  @Test
  @Tag("DLV-3")
  void racingNodesSendAndApplyEachWriteOnce() throws Exception {
    start("a/", "b/");
    for (int i = 0; i < 50; i++) {
      one.put("a/hot", "v" + i);
    }
    Callable<ChangeCapture.StepResult> sending =
        () -> {
          try (ChangeCapture another = new ChangeCapture(one.sharing)) {
            return another.step();
          }
        };
    race(sending);
    Delivery delivery = one.nextDelivery().orElseThrow();
    assertEquals(
        1,
        race(() -> two.submit(delivery)).stream()
            .filter(Submission.Sent.class::isInstance)
            .count());
    settle();
    assertEquals(50, two.get("b/hot").version());
    assertEquals("v49", two.get("b/hot").text());
  }

  private static <T> List<T> race(Callable<T> task) throws InterruptedException {
    try (ExecutorService threads = Executors.newFixedThreadPool(5)) {
      return threads.invokeAll(Collections.nCopies(5, task)).stream()
          .map(done -> done.resultNow())
          .toList();
    }
  }

  @Test
  void promotedCopyRejectsFurtherChangesAndNotifiesTheOldPrimary() throws IOException {
    start("a/", "b/");
    long lease = one.etcd.grant(0, 600);
    one.etcd.commit(
        new Transaction()
            .put(Key.of("a/lock"), Bytes.of(1), lease)
            .put(Key.of("a/freed"), Bytes.of(1), lease));
    one.put("a/freed", "for good");
    settle();
    assertEquals(0, two.get("b/lock").lease());
    one.put("a/late", "x");
    one.capture.step();
    RecoveryPoint point = promoteAtAnyRisk(two.sharing);
    settle();
    assertEquals(Set.of("lock", "freed"), two.keys("b/").keySet());
    assertEquals(lease, two.get("b/lock").lease());
    assertEquals(0, two.get("b/freed").lease());
    assertEquals(new Mirror.Lag(1, 1, true), Mirror.lag(one.sharing, point));
    assertTrue(one.status().trouble().orElseThrow().what().contains("promoted"));
  }

  @Test
  void writeToTheCopyIsReportedAndRepairedByANewStart() throws IOException {
    start("a/", "b/");
    two.put("b/stray", "x");
    settle();
    assertEquals(Set.of(Key.of("b/stray")), two.status().findings().keySet());
    two.status().dismiss(two.sharing);
    start("a/", "b/");
    assertEquals(Map.of(), two.keys("b/"));
    assertEquals(Optional.empty(), two.status().trouble());
  }

  @Test
  void aWriteToABusyCopyIsReportedToo() throws IOException {
    start("a/", "b/");
    putMany("a/", 1_000);
    exchange();
    two.put("b/stray", "x");
    one.put("a/next", "x");
    exchange();
    assertEquals(Set.of(Key.of("b/stray")), two.status().findings().keySet());
  }

  @Test
  @Tag("G-4")
  void ledgerIsPrunedAndANewNodeSkipsPrunedBlocks() throws IOException {
    two.downgrade();
    start("a/", "b/");
    for (int i = 0; i < 150; i++) {
      one.put("a/" + i, "x");
      one.capture.step();
    }
    assertEquals(
        96,
        one.ledgerClient.link(two.ledgerClient.rsm()).unconfirmed(),
        "while the copy is unreachable");
    prune();
    settle();
    assertEquals(150, two.keys("b/").size());
    prune();
    assertTrue(
        one.etcd.range(KeyRange.below(Key.of("mallard/blocks/")), 1, EtcdClient.NOW).count() < 20);
    assertEquals(one.bundles, bundlesOfANewNode());
    one.put("a/more", "x");
    one.capture.step();
    long sending = one.ledgerClient.ledger().newest();
    one.ledgerClient.send(two.ledgerClient.rsm(), List.of());
    one.ledgerClient.ledger().release(sending, sending);
    assertTrue(
        assertThrows(IOException.class, this::bundlesOfANewNode).getMessage().contains("by hand"));
  }

  /**
   * The primary stops sending while too many messages lack a receipt. If an epoch's last delivery
   * got no receipt, the primary could wait forever.
   */
  @Test
  @Tag("EPOCH-1")
  void aDeliveryThatEndsAnEpochGetsItsReceiptToo() throws IOException {
    start("a/", "b/");
    while (one.ledgerClient.link(two.ledgerClient.rsm()).sent().count() < 15) {
      one.put("a/k", "x");
      one.capture.step();
    }
    one.ledgerClient.name(Map.of(new RsmId(1_234).asAddress(), "newcomer:1"));
    while (one.relayTo(two)) {
      two.relayTo(one);
    }
    assertEquals(16, one.ledgerClient.link(two.ledgerClient.rsm()).confirmed());
  }

  @Test
  void largeDeletionOfUnsharedKeysDoesNotStallReplication() throws IOException {
    start("a/", "b/");
    for (int i = 0; i < 4; i++) {
      putMany("other/" + i + "/", 25_000);
    }
    one.delete("other/");
    one.put("a/next", "x");
    assertTimeoutPreemptively(Duration.ofMinutes(1), this::settle);
    assertEquals("x", two.get("b/next").text());
  }

  @Test
  void forcedPromotionDiscardsTheRecoveryPointOfEarlierRules() throws IOException {
    start("a/", "a/");
    Mirror.start(
        one.sharing,
        two.sharing,
        List.of(new Share(Key.EMPTY, Key.EMPTY, Share.Way.OUT)),
        true,
        true);
    assertEquals(new RecoveryPoint(0, 0, false, 0), promoteAtAnyRisk(two.sharing));
  }

  @Test
  void unsharedCopyGrantsLeasesOfMaximumLengthKeys() throws IOException {
    String name = "k".repeat(Change.KEY_BYTES_MAX - 3);
    long lease = one.etcd.grant(0, 600);
    Transaction writes = new Transaction();
    IntStream.range(100, 230).forEach(i -> writes.put(Key.of("a/" + name + i), Bytes.of(1), lease));
    one.etcd.commit(writes);
    start("a/", "b/");
    two.sharing.declare(Rules.of(Rules.Kind.NOTHING, List.of()));
    assertEquals(lease, two.get("b/" + name + 229).lease());
  }

  @Test
  void promotionDoesNotRestorePermissionsThatAreRevokedOrStillFenced() throws IOException {
    start("a/", "b/");
    StakeTable table = one.ledgerClient.table().table();
    two.ledgerClient.connect(
        new NamedTable(
            new StakeTable(new RsmId(3), table.epoch(), table.validators(), table.faultModel()), 0),
        false);
    new Sharing(two.sharing.ledger(), two.ledgerClient, new RsmId(3))
        .declare(
            Rules.of(
                Rules.Kind.MIRROR, List.of(new Share(Key.of("c/"), Key.of("c/"), Share.Way.IN))));
    AuthRoleGetRequest role = AuthRoleGetRequest.newBuilder().setRole("app").build();
    // RoleAdd's request has the same fields as RoleGet's.
    two.etcd.call(new EtcdMethod<>("Auth/RoleAdd", AuthRoleGetResponse.parser()), role);
    ByteString from = ByteString.copyFromUtf8("b/");
    for (String end : List.of("b/kept", "b/revoked", "d")) {
      two.etcd.call(
          EtcdMethod.ROLE_GRANT,
          AuthRoleGrantPermissionRequest.newBuilder()
              .setRole("app")
              .setPermission(
                  Permission.newBuilder()
                      .setType(Permission.Type.READWRITE)
                      .setKey(from)
                      .setRangeEnd(ByteString.copyFromUtf8(end)))
              .build());
    }
    new WriteFence(two.sharing).raise(two.sharing.rules().shares());
    assertEquals(List.of(), writableRangeEnds(role));
    two.etcd.call(
        EtcdMethod.ROLE_REVOKE,
        AuthRoleRevokePermissionRequest.newBuilder()
            .setRole("app")
            .setKey(from)
            .setRangeEnd(ByteString.copyFromUtf8("b/revoked"))
            .build());
    promoteAtAnyRisk(two.sharing);
    assertEquals(List.of("b/kept"), writableRangeEnds(role));
  }

  private List<String> writableRangeEnds(AuthRoleGetRequest role) throws IOException {
    return two.etcd.call(EtcdMethod.ROLE_GET, role).getPermissionsList().stream()
        .filter(permission -> permission.getType() != Permission.Type.READ)
        .map(permission -> permission.getRangeEnd().toStringUtf8())
        .toList();
  }

  private void prune() throws IOException {
    LedgerPruner pruner = new LedgerPruner(one.ledgerClient);
    pruner.prune();
    one.now = one.now.plusSeconds(6);
    pruner.prune();
  }

  private long bundlesOfANewNode() throws IOException {
    LedgerConnector fresh =
        new LedgerConnector(
            LedgerDesk.of(one.ledgerClient.ledger(), one.ledgerClient.clock()),
            Optional.empty(),
            BridgeAddress.ZERO,
            Duration.ofDays(1),
            Duration.ofDays(1));
    BlockHead head = fresh.heads().finalized();
    long bundles = 0;
    for (OutboxCursor at = fresh.start(one.outgoing); !at.block().equals(head.ref()); ) {
      OutboxRead.Progress read = (OutboxRead.Progress) fresh.readOutbox(one.outgoing, at, head, 32);
      bundles = Math.max(bundles, read.passedBundles()) + read.blocks().size();
      at = read.next();
    }
    return bundles;
  }

  @Test
  void aBacklogFillsBatchesAndOnlyItsSmallRestWaits() throws IOException {
    start("a/", "a/");
    for (int i = 0; i < 33; i++) {
      one.put("a/" + i, Integer.toString(i % 10).repeat(100_000));
    }
    assertEquals(ChangeCapture.StepResult.MORE, one.capture.step());
    assertEquals(Duration.ZERO, one.capture.fillDelay());
    assertEquals(ChangeCapture.StepResult.MORE, one.capture.step());
    assertTrue(one.capture.fillDelay().isPositive());
    assertTrue(one.capture.fillDelay().compareTo(one.capture.batchInterval()) < 0);
    assertEquals(ChangeCapture.StepResult.ALL_SENT, one.capture.step());
    settle();
    assertEquals(one.keys("a/"), two.keys("a/"));
  }

  @Test
  void fourFullBatchesAreAppliedInOneDeliveryWithoutSplittingATransaction() throws IOException {
    start("a/", "a/");
    DeliverySubmitter submitter = two.connector.submitter(one.outgoing);
    one.put("a/first", "x");
    one.capture.step();
    submitter.submit(one.nextDelivery().orElseThrow());
    for (int i = 0; i < 12; i++) {
      String value = Integer.toHexString(i).repeat(220_000);
      one.etcd.commit(
          new Transaction().put(Key.of("a/x" + i), value).put(Key.of("a/y" + i), value));
    }
    List<Delivery> parts = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      one.capture.step();
      parts.add(one.nextDelivery().orElseThrow());
    }
    List<OutboxEntry> entries = parts.stream().flatMap(part -> part.entries().stream()).toList();
    assertTrue(
        entries.stream().mapToLong(entry -> entry.payload().size()).sum()
            < submitter.entriesBytesMax());
    Delivery first = parts.getFirst();
    Delivery all =
        new Delivery(
            one.outgoing,
            first.previousSequence(),
            first.previousAcc(),
            entries,
            first.epoch(),
            parts.getLast().sequence(),
            first.header(),
            Bytes.EMPTY,
            Bytes.EMPTY);
    assertInstanceOf(Submission.Sent.class, submitter.submit(all));
    assertEquals(one.keys("a/"), two.keys("a/"));
    for (int i = 0; i < 12; i++) {
      assertEquals(two.get("a/x" + i).revision(), two.get("a/y" + i).revision());
    }
  }
}
