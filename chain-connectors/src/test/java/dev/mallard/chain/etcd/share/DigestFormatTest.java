package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the switch from storing replicated changes in the ledger to storing only their digests
 * there, with the changes themselves in files on the bridge nodes.
 */
@Tag("system")
@Tag("OUT-4")
final class DigestFormatTest extends TwoClusters {
  private boolean isInLedger(String text) throws IOException {
    return one
        .etcd
        .range(KeyRange.below(Key.of("mallard/")), 10_000, EtcdClient.NOW)
        .found()
        .values()
        .stream()
        .anyMatch(pair -> pair.text().contains(text));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(one.payloads)) {
      return all.toList();
    }
  }

  @Test
  void newClustersPutNoValueInTheLedgerNotEvenOfTheFirstSnapshot() throws IOException {
    one.put("a/old", "first secret");
    start("a/", "b/");
    one.put("a/new", "second secret");
    settle();
    assertEquals(one.keys("a/"), two.keys("b/"));
    assertFalse(isInLedger("secret"));
  }

  @Test
  void bothSwitchOnlyOnceBothHaveUpgraded() throws IOException {
    two.downgrade();
    start("a/", "b/");
    one.put("a/1", "in a block");
    one.capture.step();
    assertTrue(isInLedger("in a block"));
    assertEquals(Optional.empty(), one.ledgerClient.digestsFrom(two.ledgerClient.rsm()));
    assertEquals(Optional.empty(), two.ledgerClient.digestsFrom(one.ledgerClient.rsm()));

    // Simulate an older node, which does not store the ledger format that its peer announces.
    two.delete("mallard/shared/1/their-format");
    two.upgrade();
    settle();
    one.put("a/2", "on the nodes");
    settle();
    assertTrue(one.ledgerClient.digestsFrom(two.ledgerClient.rsm()).isPresent());
    assertTrue(two.ledgerClient.digestsFrom(one.ledgerClient.rsm()).isPresent());
    assertFalse(isInLedger("on the nodes"));
    assertEquals(Map.of("1", "in a block", "2", "on the nodes"), two.keys("b/"));
  }

  @Test
  void anIdleStreamAsksForAReceiptWhichDeletesThePayloads() throws IOException {
    start("a/", "b/");
    one.put("a/k", "secret");
    exchange();
    assertEquals(1, files().size());
    settle();
    one.connector.heads();
    assertEquals(List.of(), files());
  }

  @Test
  @Tag("G-4")
  void manySmallChangesAreQueuedForAnUnreachableCopy() throws IOException {
    start("a/", "b/");
    for (int i = 0; i < 150; i++) {
      one.put("a/" + i, "x");
      assertEquals(ChangeCapture.StepResult.ALL_SENT, one.capture.step());
    }
    assertTrue(one.capture.batchInterval().compareTo(Duration.ofMillis(100)) > 0, "batches grow");
    one.compact();
    while (one.relayTo(two)) {
      assertTrue(two.status().point().isWhole());
    }
    assertEquals(150, two.keys("b/").size());
  }

  @Test
  void nothingIsAppliedOverALostPayloadAndASnapshotRepairsIt() throws IOException {
    one.put("a/gone", "x");
    start("a/", "b/");
    one.connector.heads();
    one.delete("a/gone");
    one.capture.step();
    for (Path file : files()) {
      Files.delete(file);
    }
    one.put("a/later", "x");
    one.capture.step();
    while (one.relayTo(two)) {
      assertEquals(Map.of("gone", "x"), two.keys("b/"));
      assertTrue(two.sharing.state().isConsistent());
    }
    settle();
    assertEquals(Map.of("later", "x"), two.keys("b/"));
    assertEquals(Optional.empty(), two.status().trouble());
  }
}
