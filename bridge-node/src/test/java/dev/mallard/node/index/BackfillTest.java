package dev.mallard.node.index;

import static dev.mallard.node.index.FakeHistory.OUT;
import static dev.mallard.node.index.FakeHistory.head;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.link.PrunedChain;
import dev.mallard.node.link.StoreRewinder;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.IndexStatus.Gap;
import dev.mallard.node.status.IndexStatus.Reason;
import dev.mallard.node.status.IndexStatus.StreamIndex;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.node.store.index.coverage.Coverage;
import dev.mallard.operations.algorand.AlgorandFamily;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a real message index finds the entries and blocks that it lacks, and reads them from a
 * fake chain, in virtual time.
 */
@Tag("CATCH-1")
final class BackfillTest {
  private static final StreamId IN = OUT.reverse();
  private static final long HEAD = 1_000;
  private static final Hash32 TX = Blocks.hash(1);
  private static final TransferDelay DELAY =
      new TransferDelay(5, TransferDelay.State.LIMIT, 60_000);

  private final FakeHistory chain = new FakeHistory();
  @TempDir private Path folder;
  private BridgeStore store;
  private LinkIndex link;
  private Backfill backfill;
  private ChainTraits traits = ChainTraits.DEFAULT;
  private EntrySource peers = this::serveIncoming;
  private long history = Long.MAX_VALUE;
  private boolean isQueueFull;
  private long rewoundAt;
  private long accepted;
  private long pending;
  private long now;

  @BeforeEach
  void open() throws IOException {
    store =
        BridgeStore.open(
            folder,
            new StoreIdentity(OUT.source(), BridgeAddress.ZERO, List.of(OUT, IN)),
            StoreLimits.defaults());
    link =
        new LinkIndex(
            new LinkIndex.Setup(index(), IN, traits, rewoundAt, InboxRecovery.NONE, () -> now),
            Optional.of(new LinkIndex.PastChain(chain, chain)),
            (missing, millis) -> peers.fill(missing, millis));
    backfill = new Backfill(10);
    backfill.add(link);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void anIndexWithoutGapsMakesNoRequest() throws IOException {
    assertTrue(status(IN).isFilling(), "the chain has not been read");
    restart();
    run(600);
    assertComplete();
    assertEquals(0, chain.reads);
  }

  @Test
  void aLateJoinerLearnsTheRefundsOfClaims() throws IOException {
    chain.send(50, 3);
    deliver(100, Outcome.EXECUTED);
    for (long index = 1; index <= 3; index++) {
      TransferDelay delay = new TransferDelay(index, TransferDelay.State.PAUSE, 0);
      chain.events.add(new InboxEvent.TransferDelayed(head(200), TX, index, true, delay));
    }
    chain.events.add(new InboxEvent.DelayEnded(head(500), TX, 2, TransferDelay.State.CANCELLED));
    chain.events.add(new InboxEvent.DelayEnded(head(500), TX, 3, TransferDelay.State.CANCELLED));
    chain.events.add(InboxEvent.DelayEnded.refundPaid(head(950), TX, 3));
    restart();
    link.events().onLatest(List.of(InboxEvent.DelayEnded.refundPaid(head(HEAD + 1), TX, 2)), 0);

    run(5);

    assertEquals(Refund.DELAYED, store.messages().refund(OUT, 1));
    assertEquals(Refund.NONE, store.messages().refund(OUT, 2), "its payment is not finalized");
    assertEquals(Refund.PAID, store.messages().refund(OUT, 3));
  }

  @Test
  void aLateJoinerLearnsReleasesAndRetries() throws IOException {
    chain.events.add(new InboxEvent.TransferDelayed(head(100), TX, 1, false, DELAY));
    deliver(100, Outcome.EXECUTED);
    chain.send(150, 1);
    deliver(200, Outcome.EXECUTED);
    chain.events.add(response(200, false));
    chain.events.add(response(940, true));
    chain.events.add(new InboxEvent.DelayEnded(head(950), TX, 5, TransferDelay.State.RELEASED));
    restart();
    assertEquals(Optional.of(Reason.NOT_READ), status(IN).missingEventsSince(0));
    assertEquals(List.of(new Gap(1, 2, Reason.NOT_READ)), status(IN).entryGaps());

    run(5);

    assertComplete();
    assertEquals(
        Optional.of(DELAY.ended(TransferDelay.State.RELEASED)),
        store.messages().facts(IN, 1).getFirst().delay());
    assertEquals(Optional.of(Outcome.FAILED), find(OUT, 1).status().outcome());
    assertFalse(find(OUT, 1).status().untakenAnswer().isPresent());
    int reads = chain.reads;
    restart();
    run(60);
    assertEquals(reads, chain.reads);
  }

  @Test
  void readsStayWithinTheBudget() throws IOException {
    chain.pageBlocks = 1;
    deliver(100, Outcome.EXECUTED);
    chain.send(100, 1);
    restart();
    run(3);
    assertEquals(30, chain.reads);
  }

  @Test
  void aDroppedUpdateIsAGap() throws IOException {
    restart();
    deliver(HEAD + 1, Outcome.EXECUTED);
    isQueueFull = true;
    follow(HEAD + 1, chain.events);
    assertEquals(1, status(IN).missingBlocks(Reason.NOT_READ));
    run(5);
    assertComplete();
    assertTrue(find(IN, 1).status().isExecuted());
  }

  @Test
  void prunedBlocksAreReportedAndReadOnceAnArchiveHasThem() throws IOException {
    deliver(100, Outcome.EXECUTED);
    chain.oldestBlock = 500;
    restart();
    run(10);
    List<Gap> pruned = List.of(new Gap(1, 499, Reason.PRUNED, 500_000));
    assertEquals(pruned, status(IN).blockGaps());
    assertEquals(Optional.empty(), status(IN).missingEventsSince(501_000));
    restart();
    assertEquals(pruned, status(IN).blockGaps());
    run(7_200);
    chain.reads = 0;
    run(3_600);
    assertEquals(6, chain.reads);

    chain.oldestBlock = 0;
    run(3_700);
    assertComplete();
  }

  @Test
  void aReceiptDoesNotOvertakeADroppedResponse() throws IOException {
    chain.send(100, 1);
    restart();
    run(5);
    List<InboxEvent> failed = List.of(response(HEAD + 1, false));
    List<InboxEvent> receipt =
        List.of(new InboxEvent.ReceiptReceived(head(HEAD + 2), TX, 1, List.of(Outcome.FAILED)));
    isQueueFull = true;
    link.events().onLatest(failed, 1);
    isQueueFull = false;
    link.events().onLatest(receipt, 1);
    assertFalse(find(OUT, 1).status().has(MessageStage.RECEIPT), "it would show as refunded");

    follow(HEAD + 1, failed);
    assertTrue(find(OUT, 1).status().untakenAnswer().isPresent());
  }

  @Test
  void occasionalFailuresInALongSearchAreNotPruning() throws IOException {
    chain.pageBlocks = 4;
    chain.send(10, 1);
    restart();
    for (int failure = 0; failure < 5; failure++) {
      run(2);
      chain.oldestBlock = HEAD;
      now += backfill.step(now);
      chain.oldestBlock = 0;
      assertEquals(List.of(new Gap(1, 1, Reason.NOT_READ)), status(OUT).entryGaps());
      now += backfill.step(now);
    }
    run(30);
    assertComplete();
  }

  @Test
  void anOutageIsNotPruning() throws IOException {
    deliver(100, Outcome.EXECUTED);
    chain.send(100, 1);
    chain.oldestBlock = Long.MAX_VALUE;
    restart();
    run(600);
    assertEquals(HEAD - 1, status(IN).missingBlocks(Reason.NOT_READ));
    assertEquals(1, status(OUT).missingEntries(Reason.NOT_READ));
    chain.oldestBlock = 0;
    run(20);
    assertComplete();
  }

  @Test
  @Tag("EPOCH-9")
  void eventsBeforeARewindAreNeverRead() throws IOException {
    deliver(100, Outcome.EXECUTED);
    rewoundAt = 300;
    close();
    open();
    assertEquals(300, link.resume(cursor(100)));
    restart();
    run(120);
    assertEquals(300, chain.lowestRead);
    assertEquals(299, status(IN).missingBlocks(Reason.PRUNED));
  }

  @ParameterizedTest
  @ValueSource(longs = {600, HEAD})
  @Tag("EPOCH-9")
  void deliveriesBeforeTheNodeNoticesARewindAreRead(long block) throws IOException {
    deliver(100, Outcome.EXECUTED);
    chain.events.add(new InboxEvent.TransferDelayed(head(block - 1), TX, 2, false, DELAY));
    deliver(block - 1, Outcome.FAILED);
    accepted = 1;
    deliver(block, Outcome.EXECUTED);
    deliver(HEAD, Outcome.EXECUTED);
    restart();
    run(5);

    InboxState inbox = new InboxState(head(HEAD).ref(), 3, 3, Epoch.FIRST, Hash32.ZERO);
    new StoreRewinder(new PrunedChain(), store)
        .apply(new StoreRewinder.Replacement(IN, new InboxRecovery(1, 1, 2), inbox));
    rewoundAt = store.finalizedState().replaced(IN.source()).eventsFrom();
    for (int seconds : new int[] {1, 120}) {
      restart();
      run(seconds);
    }

    assertEquals(1, store.messages().facts(IN, 2).size());
    assertTrue(find(IN, 2).status().isExecuted());
    assertEquals(Optional.empty(), find(IN, 2).status().delay(), "the forged entry's delay");
    assertTrue(find(IN, 3).status().isExecuted());
    assertComplete();
  }

  @Test
  void aRestartResumesAtTheStoredEventsThoughTheOutboxIsAhead() throws IOException {
    assertEquals(0, link.resume(Optional.empty()));
    assertEquals(100, link.resume(cursor(100)));
    restart();
    close();
    open();
    assertEquals(HEAD, link.resume(cursor(40_000)));
  }

  @Test
  void theBackfillEndsAtTheHistorySetting() throws IOException {
    history = 2;
    chain.pageBlocks = 10;
    for (long block = 100; block < HEAD; block += 100) {
      chain.send(block + 1, 1);
      deliver(block, Outcome.EXECUTED);
    }
    restart();
    run(60);
    assertEquals(600, chain.lowestRead, "the first delivery after entry 7 has proven entry 8");
    for (StreamIndex stream : link.status()) {
      assertEquals(List.of(new Gap(1, 7, Reason.NOT_KEPT)), stream.entryGaps());
      assertEquals(List.of(), stream.blockGaps());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2_000})
  void outgoingEntriesGetTheBundlesAndEpochsThatTheStreamGaveThem(int pageBlocks)
      throws IOException {
    chain.pageBlocks = pageBlocks;
    chain.send(990, 300);
    chain.send(
        992,
        List.of(
            Blocks.update(301, Validators.ofSource(OUT, 10).inEpoch(Epoch.FIRST.next())),
            Blocks.entry(302, 8, 50_000)));
    chain.send(HEAD, 128);
    restart();
    run(10);
    assertComplete();
    assertEquals(2, find(OUT, 302).epoch());
    for (BuiltBundle bundle : chain.bundles) {
      for (OutboxEntry entry : bundle.entries()) {
        MessageRecord message = find(OUT, entry.index());
        assertEquals(bundle.header().sequence(), message.sequence());
        assertEquals(bundle.header().epoch().number(), message.epoch());
        assertEquals(Optional.of(Blocks.hash(entry.index())), message.sourceTransaction());
      }
    }
  }

  @Test
  @Tag("OUT-2")
  void anEntryThatContradictsTheAccumulatorIsNotIndexed() throws IOException {
    chain.send(100, 1);
    ChainHistory.Sent genuine = chain.sent.getFirst();
    chain.sent.set(
        0, new ChainHistory.Sent(genuine.block(), TX, Blocks.entry(1, 9, 50_000), genuine.acc()));
    restart();
    run(10);
    assertEquals(List.of(new Gap(1, 1, Reason.PRUNED)), status(OUT).entryGaps());
    chain.sent.set(0, genuine);
    run(60);
    assertComplete();
  }

  @Test
  void peersAreAskedOnlyForTheOutgoingEntriesThatTheChainCannotProve() throws IOException {
    List<Long> asked = new ArrayList<>();
    peers =
        (missing, _) -> {
          asked.add(missing.last());
          return EntrySource.Result.PRUNED;
        };
    List.of(100, 600, 700).forEach(block -> chain.send(block, 1));
    chain.oldestBlock = 500;
    restart();
    run(20);
    assertEquals(List.of(2L), asked);
    assertFalse(status(OUT).isFilling());
  }

  @Test
  @Tag("AVM-4")
  void aHeldReceiptOutlastsARestart() throws IOException {
    traits = new AlgorandFamily().traits().forNode();
    chain.send(100, 1);
    deliver(900, Outcome.EXECUTED);
    chain.events.add(new InboxEvent.ReceiptReceived(head(900), TX, 1, List.of(Outcome.FAILED)));
    pending = 1;
    restart();
    run(5);
    assertComplete();
    assertFalse(find(OUT, 1).status().has(MessageStage.RECEIPT));
    pending = 0;
    restart();
    run(5);
    assertTrue(find(OUT, 1).status().has(MessageStage.RECEIPT));
  }

  @Test
  void aDelayIsWatchedAcrossARestartUntilItEnds() throws IOException {
    assertFalse(link.watch().isAwaitingEvents());
    chain.events.add(new InboxEvent.TransferDelayed(head(HEAD), TX, 1, false, DELAY));
    deliver(HEAD, Outcome.EXECUTED);
    follow(HEAD, chain.events);
    restart();
    follow(
        HEAD + 1,
        List.of(new InboxEvent.DelayEnded(head(HEAD + 1), TX, 6, TransferDelay.State.RELEASED)));
    assertTrue(link.watch().isAwaitingEvents(), "delay 6 belongs to another stream");
    now += EventWatch.WATCH_MILLIS;
    assertTrue(link.watch().isAwaitingEvents());

    follow(
        HEAD + 2,
        List.of(new InboxEvent.DelayEnded(head(HEAD + 2), TX, 5, TransferDelay.State.RELEASED)));
    now += EventWatch.WATCH_MILLIS;
    assertFalse(link.watch().isAwaitingEvents());
    assertTrue(link.watch().isSweepWanted());
  }

  /** Returns the store's index with synchronous writes, and with the test's queue and history. */
  private MessageIndex index() {
    MessageIndex real = store.messages();
    return (MessageIndex)
        Proxy.newProxyInstance(
            MessageIndex.class.getClassLoader(),
            new Class<?>[] {MessageIndex.class},
            (_, method, arguments) -> {
              if (method.getName().equals("offer")) {
                return isQueueFull
                    ? false
                    : MessageIndex.class.getMethod("write", Consumer.class).invoke(real, arguments);
              }
              Object result = method.invoke(real, arguments);
              return result instanceof Coverage stored
                  ? new Coverage(stored.entries(), stored.blocks(), stored.floor(), history)
                  : result;
            });
  }

  private EntrySource.Result serveIncoming(EntrySource.Missing missing, long millis) {
    if (missing.stream().equals(OUT)) {
      return EntrySource.Result.PRUNED;
    }
    List<OutboxEntry> entry = List.of(Blocks.entry(missing.last(), 8, 50_000));
    assertTrue(
        store
            .messages()
            .write(it -> it.onOlderEntries(IN, missing.last(), 1, entry, List.of(), 0)));
    return EntrySource.Result.WORKING;
  }

  private void deliver(long block, Outcome outcome) {
    accepted++;
    chain.events.add(
        new InboxEvent.Delivered(
            head(block), TX, accepted, accepted, BridgeAddress.ZERO, List.of(outcome)));
  }

  private static InboxEvent response(long block, boolean isHandled) {
    return new InboxEvent.AnswerReceived(
        head(block), TX, 1, Outcome.FAILED, Bytes.EMPTY, isHandled, 2);
  }

  private void restart() throws IOException {
    close();
    open();
    follow(HEAD, List.of());
  }

  private void follow(long block, List<InboxEvent> events) {
    InboxState inbox =
        new InboxState(head(block).ref(), accepted, accepted, Epoch.FIRST, Hash32.ZERO);
    link.counts().onInbox(inbox, accepted - pending, head(block));
    link.counts().onOutbox(cursor(block).orElseThrow());
    link.events().onFinalized(block, block, events, 1);
    link.events().onSettled(accepted - pending, 1);
  }

  private Optional<OutboxCursor> cursor(long block) {
    return Optional.of(new OutboxCursor(head(block).ref(), chain.sent.size(), chain.acc()));
  }

  private void run(long seconds) {
    long end = now + 1_000 * seconds;
    while (now < end) {
      now += backfill.step(now);
    }
  }

  private StreamIndex status(StreamId stream) {
    return new IndexStatus(link.status()).of(stream).orElseThrow();
  }

  private MessageRecord find(StreamId stream, long index) throws IOException {
    return store.messages().find(stream, index).orElseThrow();
  }

  private void assertComplete() {
    for (StreamIndex stream : link.status()) {
      assertEquals(List.of(), stream.entryGaps());
      assertEquals(List.of(), stream.blockGaps());
      assertFalse(stream.isFilling());
    }
  }
}
