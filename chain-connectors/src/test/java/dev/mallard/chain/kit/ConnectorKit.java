package dev.mallard.chain.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the behaviour that the bridge requires of every connector. Extend it, and return your chain
 * from {@link #open}. It submits no invalid certificates; for a chain that verifies them, extend
 * {@link VerifyingConnectorKit}.
 */
public abstract class ConnectorKit {
  private static final int MANY_BLOCKS = 32;

  private ChainUnderTest chain;
  private ChainConnector connector;

  /**
   * Opens the chain for one test.
   *
   * @param folder an empty directory that is removed after the test
   */
  protected abstract ChainUnderTest open(Path folder) throws Exception;

  @BeforeEach
  final void openChain(@TempDir Path folder) throws Exception {
    chain = open(folder);
    connector = chain.connect();
  }

  @AfterEach
  final void closeChain() throws Exception {
    if (connector != null) {
      connector.close();
    }
    if (chain != null) {
      chain.close();
    }
  }

  final ChainUnderTest chain() {
    return chain;
  }

  final ChainConnector connector() {
    return connector;
  }

  private StreamId incoming() {
    return chain.outgoing().reverse();
  }

  @Test
  @Tag("OUT-2")
  final void finalizedHeadAdvancesAndNeverPassesTheLatestBlock() throws Exception {
    ChainHeads before = connector.heads();
    chain.send(1);
    chain.makeFinal();
    ChainHeads after = connector.heads();
    assertTrue(before.finalized().ref().number() <= before.latest().ref().number());
    assertTrue(after.finalized().ref().number() <= after.latest().ref().number());
    assertTrue(before.finalized().ref().number() < after.finalized().ref().number());
  }

  @Test
  @Tag("OUT-1")
  @Tag("OUT-2")
  final void entriesAreReadInOrderWithoutGapsAndGiveTheAccumulator() throws Exception {
    OutboxCursor start = connector.start(chain.outgoing());
    assertEquals(0, start.count());
    assertEquals(Hash32.ZERO, start.acc());
    chain.send(2);
    chain.send(3);
    chain.makeFinal();
    ReadResult all = read(connector, start, MANY_BLOCKS);
    Hash32 acc = Hash32.ZERO;
    for (OutboxEntry entry : all.entries()) {
      acc = chain.accumulator().extend(chain.outgoing(), acc, entry);
    }
    assertEquals(
        LongStream.rangeClosed(1, 5).boxed().toList(),
        all.entries().stream().map(OutboxEntry::index).toList());
    assertEquals(acc, all.end().acc());
    assertEquals(5, all.end().count());
  }

  /** Validators sign the entries they read, so all of them must read identical bytes. */
  @Test
  @Tag("OUT-3")
  final void allConnectorsReadTheSameEntriesRegardlessOfBatchSize() throws Exception {
    OutboxCursor start = connector.start(chain.outgoing());
    for (int i = 1; i <= 4; i++) {
      chain.send(i);
    }
    chain.makeFinal();
    try (ChainConnector other = chain.connect()) {
      List<BlockEntries> blockByBlock = read(connector, start, 1).blocks();
      assertEquals(read(other, start, MANY_BLOCKS).blocks(), blockByBlock);
      assertEquals(10, blockByBlock.stream().mapToInt(block -> block.entries().size()).sum());
    }
  }

  @Test
  @Tag("OUT-2")
  final void readingResumesFromTheCursor() throws Exception {
    chain.send(1);
    chain.makeFinal();
    ReadResult first = read(connector, connector.start(chain.outgoing()), MANY_BLOCKS);
    chain.send(2);
    chain.makeFinal();
    ReadResult second = read(connector, first.end(), MANY_BLOCKS);
    assertEquals(List.of(2L, 3L), second.entries().stream().map(OutboxEntry::index).toList());
  }

  @Test
  @Tag("DLV-1")
  @Tag("GC-3")
  final void aDeliveryIsInTheInboxFromItsBlockOn() throws Exception {
    ChainHeads before = connector.heads();
    SubmissionStatus.Mined mined =
        new Submissions(connector.submitter(incoming())).mined(chain.delivery(1, 3));
    assertTrue(mined.success());
    InboxState state = connector.inbox(incoming(), mined.block());
    assertEquals(3, state.count());
    assertEquals(3, state.sequence());
    assertEquals(0, connector.inbox(incoming(), before.latest().ref()).count());
    List<InboxEvent> events =
        connector.inboxEvents(incoming(), mined.block().number(), mined.block().number()).stream()
            .filter(event -> !(event instanceof InboxEvent.EntryFailed))
            .toList();
    InboxEvent.Delivered delivered =
        assertInstanceOf(InboxEvent.Delivered.class, events.getFirst());
    assertEquals(1, delivered.firstIndex());
    assertEquals(mined.block(), delivered.block().ref());
    if (chain.executesLater()) {
      assertEquals(3, delivered.sequence());
      assertEquals(List.of(1L, 2L, 3L), indexesWithOutcome(events));
    } else {
      assertEquals(3, delivered.outcomes().size());
    }
    assertEquals(state, connector.settled(incoming(), state));
  }

  @Test
  final void aHistoryReturnsWhatTheFollowerRead() throws Exception {
    Optional<ChainHistory> history = connector.history();
    if (history.isEmpty()) {
      return;
    }
    long first = connector.heads().latest().ref().number();
    chain.send(2);
    chain.send(3);
    new Submissions(connector.submitter(incoming())).mined(chain.delivery(1, 3));
    chain.makeFinal();
    long last = connector.heads().finalized().ref().number();

    List<InboxEvent> events = new ArrayList<>();
    for (long to = last; to >= first; ) {
      ChainHistory.Page<InboxEvent> page = history.get().events(incoming(), first, to);
      events.addAll(0, page.items());
      to = page.first().ref().number() - 1;
    }
    List<ChainHistory.Sent> sent = new ArrayList<>();
    for (long to = last; to >= first; ) {
      ChainHistory.Page<ChainHistory.Sent> page = history.get().sent(chain.outgoing(), 2, 4, to);
      sent.addAll(0, page.items());
      to = page.first().ref().number() - 1;
    }

    assertFalse(events.isEmpty());
    assertEquals(
        connector.inboxEvents(incoming(), first, last).stream()
            .map(InboxEvent::transaction)
            .toList(),
        events.stream().map(InboxEvent::transaction).toList());
    List<OutboxEntry> entries =
        read(connector, connector.start(chain.outgoing()), MANY_BLOCKS).entries();
    assertEquals(entries.subList(1, 4), sent.stream().map(ChainHistory.Sent::entry).toList());
    assertEquals(
        chain.accumulator().chain(chain.outgoing(), Hash32.ZERO, entries).get(4),
        sent.getLast().acc());

    ChainHealth before = connector.health();
    chain.disconnect();
    assertThrows(
        ChainUnavailableException.class, () -> history.get().events(incoming(), first, last));
    assertEquals(before, connector.health());
    chain.reconnect();
  }

  private static List<Long> indexesWithOutcome(List<InboxEvent> events) {
    return events.stream()
        .map(event -> assertInstanceOf(InboxEvent.Delivered.class, event))
        .flatMapToLong(
            each -> LongStream.range(each.firstIndex(), each.firstIndex() + each.outcomes().size()))
        .sorted()
        .boxed()
        .toList();
  }

  @Test
  @Tag("DLV-3")
  final void submittingTwiceDoesNothing() throws Exception {
    Submissions submissions = new Submissions(connector.submitter(incoming()));
    submissions.mined(chain.delivery(1, 2));
    submissions.requireAlreadyDelivered(chain.delivery(1, 2));
    try (ChainConnector other = chain.connect()) {
      new Submissions(other.submitter(incoming())).requireAlreadyDelivered(chain.delivery(1, 2));
    }
    assertEquals(2, connector.inbox(incoming(), connector.heads().latest().ref()).count());
  }

  @Test
  @Tag("DLV-1")
  final void aGapIsNotDelivered() throws Exception {
    Submission submission = connector.submitter(incoming()).submit(chain.delivery(2, 3));
    assertFalse(submission instanceof Submission.Sent, submission::toString);
    assertEquals(0, connector.inbox(incoming(), connector.heads().latest().ref()).count());
  }

  @Test
  @Tag("DLV-2")
  final void deliveriesFollowEachOther() throws Exception {
    Submissions submissions = new Submissions(connector.submitter(incoming()));
    Submission.Sent first = submissions.sent(chain.delivery(1, 1));
    Submission.Sent second = submissions.sent(chain.delivery(2, 4));
    assertTrue(submissions.mined(first).success());
    SubmissionStatus.Mined last = submissions.mined(second);
    assertTrue(last.success());
    assertEquals(4, connector.inbox(incoming(), last.block()).count());
  }

  @Test
  final void theInboxProvidesTheRemoteValidatorSet() throws Exception {
    assertEquals(
        chain.outgoing().destination(),
        connector.remoteStakeTable(chain.outgoing().destination(), Epoch.FIRST).rsm());
    assertThrows(
        ChainUnavailableException.class,
        () -> connector.remoteStakeTable(chain.outgoing().destination(), new Epoch(1_000)));
  }

  @Test
  @Tag("G-2")
  final void nothingIsLostWhileTheChainIsUnreachable() throws Exception {
    chain.send(1);
    chain.makeFinal();
    ReadResult before = read(connector, connector.start(chain.outgoing()), MANY_BLOCKS);
    chain.disconnect();
    assertThrows(ChainUnavailableException.class, connector::heads);
    assertThrows(
        ChainUnavailableException.class,
        () -> connector.submitter(incoming()).submit(chain.delivery(1, 1)));
    chain.reconnect();
    chain.send(1);
    chain.makeFinal();
    assertEquals(2, read(connector, before.end(), MANY_BLOCKS).end().count());
    new Submissions(connector.submitter(incoming())).mined(chain.delivery(1, 1));
  }

  /** The blocks read up to the finalized head, and the cursor after them. */
  private record ReadResult(List<BlockEntries> blocks, OutboxCursor end) {
    List<OutboxEntry> entries() {
      return blocks.stream().flatMap(block -> block.entries().stream()).toList();
    }
  }

  private ReadResult read(ChainConnector reader, OutboxCursor from, int blocksMax)
      throws Exception {
    ChainHeads heads = reader.heads();
    List<BlockEntries> blocks = new ArrayList<>();
    OutboxCursor cursor = from;
    boolean hasMoved;
    do {
      OutboxRead.Progress progress =
          assertInstanceOf(
              OutboxRead.Progress.class,
              reader.readOutbox(chain.outgoing(), cursor, heads.finalized(), blocksMax));
      for (BlockEntries block : progress.blocks()) {
        assertTrue(block.block().ref().number() <= heads.finalized().ref().number());
        if (!block.accs().isEmpty()) {
          assertEquals(
              new KeccakAccumulator()
                  .chain(chain.outgoing(), block.accs().getFirst(), block.entries()),
              block.accs());
        }
        boolean continuesLastBlock =
            !blocks.isEmpty() && blocks.getLast().block().equals(block.block());
        blocks.add(continuesLastBlock ? blocks.removeLast().and(block) : block);
      }
      hasMoved = !progress.next().equals(cursor);
      cursor = progress.next();
    } while (hasMoved && cursor.block().number() < heads.finalized().ref().number());
    return new ReadResult(blocks, cursor);
  }
}
