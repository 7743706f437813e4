package dev.mallard.node.link;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.index.LinkIndex;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.algorand.AlgorandFamily;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a source node reports about a refund that needs a retry. */
@Tag("DLV-4")
class RefundStatusTest {
  private static final StreamId IN = Blocks.STREAM;
  private static final StreamId OUT = IN.reverse();
  private static final int FINALITY_BLOCKS = 3;

  private final Validators remote = Validators.ofSource(IN, 10);
  private final TwoStageChain chain = new TwoStageChain(remote, Blocks.bundles(2));

  private final NodeClock clock =
      new NodeClock() {
        @Override
        public long nowMillis() {
          return elapsed.toMillis();
        }

        @Override
        public long wallMillis() {
          return elapsed.toMillis();
        }
      };
  private final List<String> indexCalls = new ArrayList<>();
  private ManualReplica node;
  private Duration elapsed = Duration.ZERO;
  private Outcome outcome = Outcome.FAILED;
  private BridgeStore store;
  private MessageIndex index;
  private ChainMonitor monitor;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    BridgeAddress key = Validators.key(1).address();
    store =
        BridgeStore.open(
            folder, new StoreIdentity(OUT.source(), key, List.of(IN, OUT)), StoreLimits.defaults());
    index = store.messages();
    node = new ManualReplica(Validators.ofDestination(IN, 10).table(), remote.table(), store);
    monitor(ChainTraits.DEFAULT);
    send(1);
    index.onStage(OUT, 1, 1, MessageStage.SENT, 7_000);
    chain.finalityLag = FINALITY_BLOCKS;
    pollAfter(1);
  }

  private void monitor(ChainTraits traits) throws Exception {
    monitor =
        new ChainMonitor(
            chain,
            new ChainMonitor.Settings(Validators.key(1).address(), 1_000, 60, 60, 0, traits),
            clock);
    monitor.add(
        new ChainMonitor.Link(
            node.replica,
            node.remoteStatus,
            Optional.empty(),
            LinkIndex.withoutBackfill(recordingIndex(), IN, traits, clock::nowMillis),
            Runnable::run,
            false,
            _ -> {}));
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @Test
  void theReceiptIsWithheldUntilTheRetryIsFinalized() throws Exception {
    mineResponse(/* isHandled= */ false);
    pollAfter(0);
    pollAfter(FINALITY_BLOCKS);
    assertNeedsRetry(true);

    mineResponse(/* isHandled= */ true);
    TransferDelay delay = new TransferDelay(11, TransferDelay.State.PAUSE, 0);
    chain.mined.add(
        1, new InboxEvent.TransferDelayed(chain.heads().latest(), Blocks.hash(2), 1, true, delay));
    pollAfter(0);
    assertNeedsRetry(true);

    pollAfter(FINALITY_BLOCKS);
    assertNeedsRetry(false);
    assertEquals(Optional.of(delay), index.facts(OUT, 1).getLast().delay());
  }

  @Test
  void aFailureThatAReorgPutIntoAnEarlierBlockIsRecorded() throws Exception {
    pollAfter(1);
    chain.block--;
    mineResponse(/* isHandled= */ false);
    pollAfter(FINALITY_BLOCKS + 1);
    assertNeedsRetry(true);
  }

  @Test
  void aNodeThatCatchesUpSeesTheRetry() throws Exception {
    mineResponse(/* isHandled= */ false);
    mineResponse(/* isHandled= */ true);
    pollAfter(FINALITY_BLOCKS);
    assertNeedsRetry(false);
  }

  @Test
  void aRetryAfterDaysIsFoundWithFewQueries() throws Exception {
    failAndWaitTwoDays();
    mineResponse(/* isHandled= */ true);
    for (int poll = 0; poll < 10; poll++) {
      pollAfter(8);
    }
    assertNeedsRetry(false);
    assertEquals(2, chain.eventQueries, "one sweep after its interval, and one after 64 blocks");
  }

  @Test
  void aRetryInTheLastBlockOfAnIdleChainIsFound() throws Exception {
    failAndWaitTwoDays();
    pollAfter(1);
    mineResponse(/* isHandled= */ true);
    pollAfter(FINALITY_BLOCKS);
    assertNeedsRetry(true);

    elapsed = elapsed.plusMinutes(2);
    pollAfter(0);
    waitFor("the retry is indexed", () -> index.facts(OUT, 1).size() == 2);
  }

  /**
   * Like a plug-in for release 0.3.0, this connector cannot read past blocks for the message index.
   * The node therefore does not at first query blocks without a delivery, but must still read the
   * block of this retry.
   */
  @Test
  void aRetryThatWasSeenBesideADeliveryIsReadOnceItIsFinalized() throws Exception {
    chain.block++;
    chain.accepted = 1;
    chain.settled = 1;
    chain.mined.add(new InboxEvent.Retried(chain.heads().latest(), Blocks.hash(2), 1));
    pollAfter(1);
    assertEquals(List.of(), index.facts(IN, 1));

    pollAfter(FINALITY_BLOCKS);
    elapsed = elapsed.plusMinutes(2);
    pollAfter(1);

    assertEquals(1, index.facts(IN, 1).size());
  }

  @Test
  void aSweepRecordsADelayTogetherWithTheOutcome() throws Exception {
    failAndWaitTwoDays();
    chain.finalityLag = 0;
    pollAfter(1);
    mineResponse(/* isHandled= */ true);
    chain.accepted = 2;
    TransferDelay delay = new TransferDelay(11, TransferDelay.State.PAUSE, 0);
    chain.mined.add(
        1, new InboxEvent.TransferDelayed(chain.heads().latest(), Blocks.hash(2), 1, true, delay));
    indexCalls.clear();
    pollAfter(0);

    assertEquals(1, Collections.frequency(indexCalls, "offer"));
    assertEquals(Optional.of(delay), index.facts(OUT, 1).getLast().delay());
  }

  @Test
  void withoutRangeQueriesALateRetryIsFoundAtOnce() throws Exception {
    monitor(new AlgorandFamily().traits().forNode());
    pollAfter(0);
    failAndWaitTwoDays();
    pollAfter(80);
    mineResponse(/* isHandled= */ true);
    pollAfter(FINALITY_BLOCKS);
    assertNeedsRetry(false);
  }

  @Test
  void theReceiptOfAnExecutedMessageIsNotWithheld() throws Exception {
    outcome = Outcome.EXECUTED;
    mineResponse(/* isHandled= */ false);
    pollAfter(FINALITY_BLOCKS);
    assertEquals(2, index.facts(OUT, 1).size());
    assertTrue(index.find(OUT, 1).orElseThrow().status().untakenAnswer().isPresent());
  }

  @Test
  void aReceiptThatOvertakesTheResponseReportsNoRefund() throws Exception {
    mineEarlyReceipt();
    assertFalse(hasReceipt(1));
    assertTrue(hasReceipt(2));
    assertFalse(hasReceipt(3));
    assertEquals(1, index.facts(OUT, 1).size());

    mineResponse(/* isHandled= */ false);
    chain.settled = 1;
    pollAfter(0);
    assertNeedsRetry(true);
  }

  @Test
  void aFailureWithoutAResponseGetsItsReceiptWhileLaterEntriesArePending() throws Exception {
    mineEarlyReceipt();
    chain.accepted = 2;
    chain.settled = 1;
    pollAfter(1);
    assertTrue(hasReceipt(1) && hasReceipt(3));
    assertNeedsRetry(false);
  }

  private MessageIndex recordingIndex() {
    return (MessageIndex)
        Proxy.newProxyInstance(
            MessageIndex.class.getClassLoader(),
            new Class<?>[] {MessageIndex.class},
            (_, method, arguments) -> {
              indexCalls.add(method.getName());
              return method.invoke(index, arguments);
            });
  }

  private void failAndWaitTwoDays() throws Exception {
    mineResponse(/* isHandled= */ false);
    chain.settled = 1;
    pollAfter(FINALITY_BLOCKS);
    assertNeedsRetry(true);
    elapsed = Duration.ofDays(2);
    chain.eventQueries = 0;
  }

  private void mineEarlyReceipt() throws Exception {
    monitor(new AlgorandFamily().traits().forNode());
    pollAfter(0);
    send(2);
    send(3);
    chain.finalityLag = 0;
    chain.block++;
    chain.accepted = 1;
    List<Outcome> outcomes = List.of(Outcome.FAILED, Outcome.EXECUTED, Outcome.EXPIRED);
    chain.mined.add(
        new InboxEvent.ReceiptReceived(chain.heads().latest(), Blocks.hash(3), 1, outcomes));
    pollAfter(0);
  }

  private boolean hasReceipt(long message) throws Exception {
    return index.find(OUT, message).orElseThrow().status().has(MessageStage.RECEIPT);
  }

  private void assertNeedsRetry(boolean expected) throws Exception {
    assertEquals(expected ? 1 : 2, index.facts(OUT, 1).size(), "stages reported to peers");
    assertEquals(expected, index.find(OUT, 1).orElseThrow().status().untakenAnswer().isPresent());
  }

  private void mineResponse(boolean isHandled) {
    chain.block++;
    chain.accepted = 1;
    chain.mined.add(
        new InboxEvent.AnswerReceived(
            chain.heads().latest(), Blocks.hash(2), 1, outcome, Bytes.EMPTY, isHandled, 1));
  }

  /** Polls the chain, and waits for the index, which writes its updates in order. */
  private void pollAfter(int blocks) throws Exception {
    chain.block += blocks;
    int _ = monitor.follower().poll(true);
    long marker = chain.block;
    send(marker);
    waitFor("the events are indexed", () -> index.find(OUT, marker).isPresent());
  }

  private void send(long message) {
    Bytes account = Bytes.repeat((byte) 7, 20);
    OutboxEntry entry =
        new OutboxEntry(
            message, account, account, 50_000, OutboxEntry.RECEIPT, 0, BigInteger.ONE, Bytes.EMPTY);
    index.onEntries(OUT, message, 1, List.of(entry), List.of(Blocks.hash(message)));
  }
}
