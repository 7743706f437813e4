package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the EVM connector on a chain without faults. */
final class EvmConnectorTest {
  @AutoClose private Anvil anvil;
  private TestBridge bridge;
  @AutoClose private ChainConnector chain;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    chain = bridge.connector(anvil.url());
  }

  private OutboxRead.Progress read(OutboxCursor cursor, int blocksMax) throws Exception {
    return assertInstanceOf(
        OutboxRead.Progress.class,
        chain.readOutbox(bridge.outgoing(), cursor, chain.heads().finalized(), blocksMax));
  }

  @Test
  void headsAreTwoBlocksApartAndAdvance() throws Exception {
    ChainHeads before = chain.heads();
    assertEquals(anvil.blockNumber(), before.latest().ref().number());
    assertEquals(anvil.blockNumber() - 2, before.finalized().ref().number());
    anvil.mine(1);
    ChainHeads after = chain.heads();
    assertEquals(before.latest().ref().hash(), after.latest().parentHash());
  }

  @Test
  @Tag("OUT-2")
  void readingStopsAtTheBlockLimitAndResumesFromTheCursor() throws Exception {
    for (int i = 0; i < 5; i++) {
      bridge.send(1);
    }
    anvil.mine(2);
    OutboxRead.Progress first = read(chain.start(bridge.outgoing()), 2);
    assertEquals(2, first.next().count());
    assertTrue(first.isLastOpen(), "the next read checks the last block for more entries");
    assertEquals(first.blocks().getLast().block().parentHash(), first.next().block().hash());
    OutboxRead.Progress second = read(first.next(), 2);
    OutboxRead.Progress third = read(second.next(), 2);
    assertEquals(5, third.next().count());
    assertEquals(1, third.blocks().size());
  }

  @Test
  @Tag("OUT-2")
  @Tag("CATCH-1")
  void catchingUpAfterLongDowntimeTakesFewRequests() throws Exception {
    OutboxCursor start = chain.start(bridge.outgoing());
    anvil.mine(400);
    bridge.send(1);
    anvil.mine(300);
    bridge.send(2);
    bridge.send(1);
    anvil.mine(500);
    try (MisbehavingRpc counted = MisbehavingRpc.inFrontOf(anvil);
        ChainConnector other = bridge.connector(counted.url())) {
      OutboxRead.Progress some =
          assertInstanceOf(
              OutboxRead.Progress.class,
              other.readOutbox(bridge.outgoing(), start, other.heads().finalized(), 2));
      assertEquals(3, some.next().count());
      OutboxRead.Progress rest =
          assertInstanceOf(
              OutboxRead.Progress.class,
              other.readOutbox(bridge.outgoing(), some.next(), other.heads().finalized(), 8));
      assertEquals(4, rest.next().count());
      assertEquals(chain.heads().finalized().ref(), rest.next().block());
      assertTrue(counted.requests() < 60, "took " + counted.requests() + " requests");
    }
  }

  @Test
  @Tag("CATCH-1")
  void anIdleBlockRangeOfAnyLengthCostsOneRequest() throws Exception {
    OutboxCursor start = chain.start(bridge.outgoing());
    anvil.mine(2_000);
    try (MisbehavingRpc counted = MisbehavingRpc.inFrontOf(anvil);
        ChainConnector other = bridge.connector(counted.url())) {
      ChainHeads heads = other.heads();
      long before = counted.requests();
      other.readOutbox(bridge.outgoing(), start, heads.finalized(), 8);
      assertEquals(1, counted.requests() - before);
    }
  }

  @Test
  @Tag("OUT-2")
  void deadlineBeyondTheSignedRangeIsReadIntact() throws Exception {
    bridge.send(TestBridge.OTHER, 1, -1L);
    anvil.mine(2);
    OutboxRead.Progress progress = read(chain.start(bridge.outgoing()), 1);
    assertEquals(-1L, progress.blocks().getFirst().entries().getFirst().deadlineSeconds());
  }

  @Test
  @Tag("OUT-2")
  @Tag("G-4")
  void largeBlocksAreReadInResponsesOfBoundedSize() throws Exception {
    OutboxCursor near = chain.start(bridge.outgoing());
    for (int i = 0; i < 4; i++) {
      bridge.sendLarge(20, 8192);
    }
    anvil.mine(2);
    assertEquals(80, readToTheEnd(near), "four blocks of 330 kB, limit 1 MB");
    anvil.mine(100);
    assertEquals(80, readToTheEnd(near), "the same when far behind the head");
  }

  @Test
  @Tag("OUT-2")
  @Tag("G-4")
  void aBlockTooLargeForOneResponseIsReadInParts() throws Exception {
    OutboxCursor start = chain.start(bridge.outgoing());
    anvil.stopMining();
    for (int i = 0; i < 3; i++) {
      bridge.sendLarge(100, 8192);
    }
    anvil.mine(3);
    assertEquals(300, readToTheEnd(start), "4.9 MB in one block, limit 1 MB");
    anvil.mine(100);
    assertEquals(300, readToTheEnd(start), "the same when far behind the head");
  }

  /**
   * Reads up to the finalized head and returns the number of entries. Asserts that each arrives
   * once and in order.
   */
  private long readToTheEnd(OutboxCursor start) throws Exception {
    OutboxCursor cursor = start;
    long count = 0;
    while (!cursor.block().equals(chain.heads().finalized().ref())) {
      OutboxRead.Progress progress = read(cursor, 8);
      for (BlockEntries block : progress.blocks()) {
        for (OutboxEntry entry : block.entries()) {
          count++;
          assertEquals(count, entry.index());
        }
      }
      cursor = progress.next();
    }
    return count;
  }

  @Test
  @Tag("OUT-2")
  void otherStreamsAreNotMixedIn() throws Exception {
    bridge.send(new dev.mallard.stake.RsmId(9999), 4, 0);
    bridge.send(1);
    anvil.mine(2);
    assertEquals(1, read(chain.start(bridge.outgoing()), 8).next().count());
  }

  @Test
  void unfinalizedEntriesCanBeRead() throws Exception {
    long before = anvil.blockNumber();
    bridge.send(2);
    bridge.send(new dev.mallard.stake.RsmId(9999), 1, 0);
    BlockHead latest = chain.heads().latest();
    List<UnfinalEntries> all = chain.unfinal(before, latest);
    assertEquals(
        List.of(bridge.outgoing() + " 2", chain.rsm() + "-9999 1"),
        all.stream().map(sent -> sent.stream() + " " + sent.entries().size()).toList());
    assertEquals(latest.timestampSeconds() * 1_000, all.getLast().millis());
    assertEquals(all.subList(1, 2), chain.unfinal(latest.ref().number(), latest));
    BlockHead vanished = new BlockHead(new BlockRef(9, Hash32.ZERO), Hash32.ZERO, 0);
    assertThrows(ChainUnavailableException.class, () -> chain.unfinal(9, vanished));
    assertEquals(
        "",
        chain.health().endpoints().getFirst().lastError(),
        "the endpoint's health is unaffected");
  }

  @Test
  @Tag("G-4")
  void onlyTheNewestUnfinalizedEntriesAreReadIfAllAreTooLarge() throws Exception {
    long before = anvil.blockNumber();
    bridge.sendLarge(40, 8192);
    bridge.sendLarge(41, 8192);
    List<UnfinalEntries> newest = chain.unfinal(before, chain.heads().latest());
    assertEquals(List.of(41), newest.stream().map(sent -> sent.entries().size()).toList());
  }

  @Test
  @Tag("DLV-1")
  @Tag("DLV-3")
  void aGapIsRefusedWithTheContractsReason() throws Exception {
    Submissions submissions = new Submissions(chain.submitter(bridge.incoming()));
    assertTrue(submissions.refusal(bridge.delivery(5, 6)).startsWith("Gap"));
  }

  @Test
  @Tag("DLV-4")
  void inboxEventsAreReported() throws Exception {
    Submissions submissions = new Submissions(chain.submitter(bridge.incoming()));
    submissions.mined(bridge.delivery(1, 3));
    List<InboxEvent> events = chain.inboxEvents(bridge.incoming(), 1, anvil.blockNumber());
    InboxEvent.Delivered delivered = (InboxEvent.Delivered) events.getFirst();
    assertEquals(1, delivered.firstIndex());
    assertEquals(List.of(Outcome.EXECUTED, Outcome.FAILED, Outcome.EXPIRED), delivered.outcomes());
    assertEquals(TestBridge.KEY.getAddress(), delivered.submitter().toHex());
    assertEquals(anvil.blockNumber(), delivered.block().ref().number());
    assertInstanceOf(InboxEvent.ReceiptReceived.class, events.get(1));
    assertEquals(List.of(), chain.inboxEvents(bridge.incoming(), 1, 2));
  }

  @Test
  void remoteValidatorSetComesFromTheInbox() throws Exception {
    StakeTable table = chain.remoteStakeTable(TestBridge.OTHER, Epoch.FIRST);
    assertEquals(LongStream.of(40, 30, 20, 10).mapToObj(Stake::of).toList(), table.stakes());
    assertThrows(
        ChainUnavailableException.class,
        () -> chain.remoteStakeTable(TestBridge.OTHER, new Epoch(2)));
  }

  @Test
  void unknownSourceIsReportedClearly() {
    dev.mallard.stake.StreamId unknown =
        new dev.mallard.stake.StreamId(new dev.mallard.stake.RsmId(5), chain.rsm());
    ChainUnavailableException e =
        assertThrows(
            ChainUnavailableException.class,
            () -> chain.inbox(unknown, chain.heads().latest().ref()));
    assertTrue(
        e.getMessage()
            .contains("has no validator set of chain 5: the chains are not connected yet"),
        e.getMessage());
    assertEquals(FailureKind.NOT_CONNECTED, FailureKind.of(e));
  }
}
