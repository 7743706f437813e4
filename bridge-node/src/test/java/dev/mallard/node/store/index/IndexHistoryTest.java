package dev.mallard.node.store.index;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.FamilySize;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the message index with missing ranges, with older messages that are added later, with the
 * setting for how many messages it retains, and with updates in any order.
 */
class IndexHistoryTest {
  private static final BridgeAddress BRIDGE = address(50);
  private static final TransferDelay DELAY =
      new TransferDelay(7, TransferDelay.State.LIMIT, 60_000);
  private static final List<Outcome> FAILED = List.of(Outcome.FAILED);

  @TempDir Path folder;
  private BridgeStore store;
  private MessageIndex index;

  @BeforeEach
  void create() throws StoreException {
    open(StoreLimits.ALL_MESSAGES);
  }

  @AfterEach
  void close() {
    Optional<StoreException> failure = store.indexFailure();
    store.close();
    assertEquals(Optional.empty(), failure);
  }

  private void open(int history) throws StoreException {
    store =
        BridgeStore.open(
            folder,
            StoreFixtures.identity(),
            StoreLimits.defaults().withHistory(history),
            UnaryOperator.identity(),
            Map.of(OUT.source(), BRIDGE, IN.source(), BRIDGE),
            Map.of());
    index = store.messages();
  }

  private void reopen(int history) throws StoreException {
    close();
    open(history);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void backfilledMessagesAreListedAndPrunedByAge(int seed) throws StoreException {
    Random random = new Random(seed);
    List<String> ids = new ArrayList<>();
    List<Consumer<IndexWriter>> missed = new ArrayList<>();
    Map<StreamId, Long> counts = new HashMap<>();
    for (int block = 1; block <= 40; block++) {
      StreamId stream = random.nextBoolean() ? OUT : IN;
      long first = counts.getOrDefault(stream, 0L) + 1;
      long last = first + random.nextInt(random.nextBoolean() ? 2 : 80);
      long millis = block;
      counts.put(stream, last);
      LongStream.rangeClosed(first, last).forEach(at -> ids.addFirst(stream + "-" + at));
      if (random.nextInt(3) == 0) {
        live(stream, first, last, millis);
      }
      missed.add(older(stream, first, last, millis));
    }
    Collections.shuffle(missed, random);
    missed.forEach(this::write);

    for (int kept = ids.size(); kept > 0; kept = kept * 2 / 5) {
      reopen(kept);
      missed.forEach(this::write);
      assertEquals(ids.subList(0, kept), listed(Optional.empty()));
      assertEquals(ids.subList(0, kept), listed(Optional.of(address(1))));
      counts.forEach((stream, count) ->
          assertEquals(Ranges.NONE, index.coverage(stream).missingEntries(count)));
    }
  }

  @Test
  void theRowsOfDelaysResponsesAndBackfilledMessagesArePrunedToo() throws StoreException {
    reopen(20);
    long early = rowsAfterDelayedRefunds(1, 100);
    long late = rowsAfterDelayedRefunds(101, 600);
    // If pruning missed a kind of row, at least every second message would add a row. A small
    // growth is allowed, because pruning lags by a few rows.
    assertTrue(late - early < 50, early + " rows grew to " + late);
  }

  private long rowsAfterDelayedRefunds(long first, long last) throws StoreException {
    for (long next = first; next <= last; next++) {
      long at = next;
      if (at % 2 == 0) {
        live(OUT, at, at, at);
      } else {
        write(older(OUT, at, at, at));
      }
      write(w -> {
        for (boolean isFinal : List.of(false, true)) {
          w.inBlock(at)
              .onDelay(OUT, at, new TransferDelay(at, TransferDelay.State.PAUSE, 0), isFinal);
          w.inBlock(at).onDelayEnded(IN, at, TransferDelay.State.RELEASED, isFinal);
        }
        w.onAnswer(OUT, at, at);
        w.onAnswer(OUT, at, 0);
        w.onRefund(OUT, at, EntryFact.Refund.PAID, 0);
        w.onFinal(OUT, at, FAILED, MessageStage.RECEIPT, hash(10_000 + at), at);
        w.onBlocksRead(IN, at, at);
      });
    }
    close();
    long rows = FamilySize.readAll(folder).values().stream().mapToLong(FamilySize::rows).sum();
    open(20);
    return rows;
  }

  @Test
  void wrongOrUnknownTimesKeepTheOrderOfAStream() throws StoreException {
    live(IN, 3, 3, 50);
    write(older(IN, 1, 1, 90));
    write(older(IN, 5, 5, 10));
    write(older(IN, 1, 6, 0));
    assertEquals(
        List.of("2-1-6", "2-1-5", "2-1-4", "2-1-3", "2-1-2", "2-1-1"), listed(Optional.empty()));
  }

  @Test
  void gapsSurviveARestartAndFollowARewind() throws StoreException {
    live(IN, 8, 9, 2);
    write(older(IN, 3, 5, 1));
    write(w -> {
      w.onBlocksRead(IN, 10, 19);
      w.onBlocksRead(IN, 0, 9);
      w.onProgress(IN, "peers", Bytes.of(1));
    });
    reopen(100);
    assertEquals(Ranges.of(1, 2).with(6, 7).with(10, 12), index.coverage(IN).missingEntries(12));
    assertEquals(Ranges.of(0, 19), index.coverage(IN).blocks());
    assertEquals(Optional.of(Bytes.of(1)), index.progress(IN, "peers"));

    write(w -> w.onRewound(IN, 4, true));
    assertEquals(Ranges.of(3, 4), index.coverage(IN).entries());
    assertEquals(Optional.empty(), index.progress(IN, "peers"));
    assertEquals(List.of("2-1-4", "2-1-3"), listed(Optional.of(address(1))));
  }

  @Test
  void pruningKeepsTheFactsOfAGapAndALongerHistoryReopensWhatItDeleted() throws StoreException {
    reopen(4);
    live(IN, 1, 2, 1);
    write(w -> {
      w.onFinal(IN, 3, FAILED, MessageStage.EXECUTED, hash(1), 2);
      w.onBlocksRead(IN, 0, 9);
    });
    live(IN, 4, 7, 3);
    assertEquals(3, index.coverage(IN).floor());
    assertEquals(1, index.facts(IN, 3).size());

    reopen(StoreLimits.ALL_MESSAGES);
    assertEquals(Ranges.of(1, 3), index.coverage(IN).missingEntries(7));
    assertEquals(Ranges.NONE, index.coverage(IN).blocks());
  }

  @Test
  void aLongerHistoryResetsTheReadersEvenIfNoEntryIsStored() throws StoreException {
    reopen(4);
    write(w -> {
      w.onBlocksRead(IN, 50, 59);
      w.onProgress(IN, "events", Bytes.of(50));
    });
    reopen(StoreLimits.ALL_MESSAGES);
    assertEquals(Optional.empty(), index.progress(IN, "events"));
    assertEquals(Ranges.of(50, 59), index.coverage(IN).blocks());
  }

  @Test
  void aFinalizedDelayReplacesThatOfAnAbandonedFork() throws StoreException {
    live(IN, 1, 1, 1);
    write(w -> w.onDelay(IN, 1, new TransferDelay(6, TransferDelay.State.LIMIT, 50_000), false));
    write(w -> w.inBlock(9).onDelay(IN, 1, DELAY, true));
    assertEquals(Optional.of(DELAY), status(IN, 1).delay());
  }

  @Test
  void aRefundThatAnEarlierReleaseRecordedStaysKnown() throws StoreException {
    live(OUT, 1, 5, 1);
    write(w -> {
      w.onFinal(OUT, 1, FAILED, MessageStage.RECEIPT, hash(2), 5);
      w.onFinal(OUT, 2, FAILED, MessageStage.RECEIPT, hash(2), 5);
      w.onAnswer(OUT, 2, 9);
      w.onFinal(OUT, 3, List.of(Outcome.FAILED, Outcome.FAILED), MessageStage.RECEIPT, hash(2), 5);
      w.inBlock(9).onFinal(OUT, 5, FAILED, MessageStage.RECEIPT, hash(3), 6);
    });
    assertTrue(status(OUT, 1).isResponseHandled());
    assertFalse(status(OUT, 2).isResponseHandled(), "its response needs a retry");
    assertFalse(status(OUT, 3).isResponseHandled(), "a response covers only one message");
    assertFalse(status(OUT, 5).isResponseHandled(), "this release marks a handled response");
  }

  @Test
  void aRefusedGroupLeavesAGap() {
    Consumer<IndexWriter> oversized =
        w -> {
          w.onBlocksRead(IN, 0, 9);
          w.onFinal(
              IN,
              1,
              Collections.nCopies(70_000, Outcome.EXECUTED),
              MessageStage.EXECUTED,
              hash(1),
              1);
        };
    assertFalse(index.offer(oversized));
    assertFalse(index.write(oversized));
    live(IN, 1, 1, 1);
    assertEquals(Ranges.NONE, index.coverage(IN).blocks());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void finalizedFactsMayRepeatInAnyOrder(boolean isOneBatch) throws StoreException {
    for (long at = 2; at < 200; at += 3) {
      List<Consumer<IndexWriter>> facts = new ArrayList<>(refundAndRetry(at));
      facts.addAll(at % 2 == 0 ? refundAndRetry(at) : List.of());
      Collections.shuffle(facts, new Random(at));
      if (isOneBatch) {
        write(w -> facts.forEach(fact -> fact.accept(w)));
      } else {
        facts.forEach(this::write);
      }

      MessageOutcome refund = status(OUT, at);
      assertEquals(
          Optional.of(new TransferDelay(at, TransferDelay.State.RELEASED, 9)), refund.delay());
      assertEquals(Optional.empty(), refund.untakenAnswer());
      assertTrue(refund.isResponseHandled() && refund.isBlockTime(MessageStage.RECEIPT));
      assertEquals(Optional.of(hash(1)), refund.receiptTransaction());
      assertEquals(Optional.of(hash(2)), status(OUT, at - 1).receiptTransaction());
      assertEquals(Optional.of(hash(2)), status(OUT, at + 1).receiptTransaction());
      assertEquals(hash(4), index.facts(IN, at).getFirst().transaction());
    }
    assertEquals(Map.of(), index.delayed(OUT, false));
  }

  private static List<Consumer<IndexWriter>> refundAndRetry(long at) {
    TransferDelay paused = new TransferDelay(at, TransferDelay.State.PAUSE, 0);
    return List.of(
        older(OUT, at - 1, at + 1, 1),
        w -> w.inBlock(1).onFinal(OUT, at, FAILED, MessageStage.RECEIPT, hash(1), 5),
        w ->
            w.inBlock(2)
                .onFinal(
                    OUT,
                    at - 1,
                    Collections.nCopies(3, Outcome.FAILED),
                    MessageStage.RECEIPT,
                    hash(2),
                    5),
        w -> w.onAnswer(OUT, at, 9),
        w -> w.onAnswer(OUT, at, 0),
        w -> w.onDelay(OUT, at, paused, false),
        w -> w.inBlock(3).onDelay(OUT, at, paused, true),
        w ->
            w.inBlock(4)
                .onDelay(OUT, at, new TransferDelay(at, TransferDelay.State.LIMIT, 9), true),
        w -> w.inBlock(5).onDelayEnded(IN, at, TransferDelay.State.RELEASED, true),
        w -> w.onFinal(IN, at, FAILED, MessageStage.EXECUTED, hash(3), 1),
        w -> w.onRetried(IN, at, hash(4), 2, true),
        w -> w.onRetried(IN, at, hash(5), 2, false));
  }

  @Test
  void aFailuresReceiptIsWithheldUntilItsResponseIsRead() throws StoreException {
    live(OUT, 1, 1, 1);
    write(w -> w.inBlock(9).onFinal(OUT, 1, FAILED, MessageStage.RECEIPT, hash(2), 5));
    assertEquals(1, index.facts(OUT, 1).size());
    write(w -> w.onAnswer(OUT, 1, 0));
    assertEquals(2, index.facts(OUT, 1).size());
  }

  @Test
  void neitherAStaleReportNorAClaimsRefundReplacesACancelledPayout() throws StoreException {
    live(OUT, 1, 1, 1);
    TransferDelay cancelled = DELAY.ended(TransferDelay.State.CANCELLED);
    for (TransferDelay delay : List.of(cancelled, DELAY)) {
      write(w ->
          w.onFact(
              OUT,
              1,
              MessageStage.EXECUTED,
              new EntryFact(
                  hash(2), 1, Optional.of(Outcome.EXECUTED), Bytes.EMPTY, Optional.of(delay))));
    }
    write(w -> w.onDelay(OUT, 1, DELAY.ended(TransferDelay.State.RELEASED), true));
    assertEquals(Optional.of(cancelled), status(OUT, 1).delay());
  }

  @Test
  void aClaimsRefundDoesNotChangeTheReceiptThatPeersCompare() throws StoreException {
    live(OUT, 1, 1, 1);
    write(w -> {
      w.onFact(
          OUT,
          1,
          MessageStage.SENT,
          new EntryFact(hash(1), 1, Optional.empty(), Bytes.EMPTY, Optional.empty()));
      w.onFinal(OUT, 1, List.of(Outcome.EXECUTED), MessageStage.RECEIPT, hash(2), 2_000);
    });
    List<EntryFact> before = index.facts(OUT, 1);
    write(w -> w.onDelay(OUT, 1, DELAY, true));
    assertEquals(before, index.facts(OUT, 1));
  }

  @Test
  void aReaderNeverSeesPartOfAGroup() throws StoreException {
    live(IN, 1, 500, 1);
    for (long next = 1; next <= 500; next++) {
      long at = next;
      assertTrue(
          index.offer(w -> {
            w.onFinal(IN, at, List.of(Outcome.EXECUTED), MessageStage.EXECUTED, hash(at), 1);
            w.onDelay(IN, at, new TransferDelay(at, TransferDelay.State.PAUSE, 0), true);
          }));
      MessageOutcome seen = status(IN, at);
      assertEquals(seen.isExecuted(), seen.delay().isPresent());
    }
  }

  private MessageOutcome status(StreamId stream, long at) throws StoreException {
    return index.find(stream, at).orElseThrow().status();
  }

  private void write(Consumer<IndexWriter> facts) {
    assertTrue(index.write(facts), () -> store.indexFailure().toString());
  }

  private void live(StreamId stream, long first, long last, long millis) {
    write(w -> {
      w.onEntries(stream, first, 1, entries(first, last), List.of(hash(first)));
      w.onStage(stream, first, last, MessageStage.SENT, millis);
    });
  }

  private static Consumer<IndexWriter> older(StreamId stream, long first, long last, long millis) {
    return w -> w.onOlderEntries(stream, first, 1, entries(first, last), List.of(), millis);
  }

  private static List<OutboxEntry> entries(long first, long last) {
    Bytes bridge = Bytes.wrap(BRIDGE.toBytes());
    Bytes transfer =
        Bytes.concatenate(Bytes.repeat((byte) 1, 80), Bytes.wrap(address(1).toBytes()));
    return LongStream.rangeClosed(first, last)
        .mapToObj(at ->
            new OutboxEntry(at, bridge, bridge, 0, OutboxEntry.REFUND, 0, BigInteger.ONE, transfer))
        .toList();
  }

  private List<String> listed(Optional<BridgeAddress> account) throws StoreException {
    List<String> ids = new ArrayList<>();
    Optional<String> before = Optional.empty();
    do {
      MessageIndex.Page page =
          index.search(
              new MessageQuery(
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  account,
                  Optional.empty(),
                  before,
                  17));
      page.messages().forEach(message -> ids.add(message.id()));
      before = page.next();
    } while (before.isPresent());
    return ids;
  }
}
