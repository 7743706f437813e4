package dev.mallard.node.index;

import static dev.mallard.chain.TransferDelay.State.CANCELLED;
import static dev.mallard.chain.TransferDelay.State.RELEASED;
import static dev.mallard.node.index.FakeHistory.head;
import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.fixture.Seeds;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.MessageReport;
import dev.mallard.node.status.MessageVerdict;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the message index shows the events of unfinalized blocks, never reports them as final,
 * and replaces them with those of the finalized blocks.
 */
final class ReorgTest {
  private static final Hash32 TX = Blocks.hash(1);
  private static final TransferDelay DELAY = new TransferDelay(5, TransferDelay.State.LIMIT, 9);
  private static final List<Outcome> EXECUTED = List.of(Outcome.EXECUTED);

  @TempDir private Path folder;
  private IndexedNode node;
  private long finalized;

  @BeforeEach
  void open() throws IOException {
    node = new IndexedNode(folder.resolve("node"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void aDeliveryAndARefundAreFinalWithTheirBlocks() throws IOException {
    see(delivery(1, 1, Outcome.EXECUTED), response(2, true));
    assertEquals("delivered", status(IN, 1));
    finalizeTo(1, delivery(1, 1, Outcome.EXECUTED));
    assertEquals("delivered final", status(IN, 1));
    assertEquals("refunded", status(OUT, 1));
    finalizeTo(2, response(2, true));
    assertEquals("refunded final", status(OUT, 1));
  }

  @Test
  void aReleaseAndARetryAreRetractedAfterARestart() throws IOException {
    finalizeTo(1, delay(1), delivery(1, 1, Outcome.EXECUTED), delivery(1, 2, Outcome.FAILED));
    see(end(3, RELEASED), retry(3));
    node.restart();
    finalizeTo(2);
    assertIncoming("delivered", "delivered");
    finalizeTo(3);
    assertIncoming("payout-delayed", "failed");
    finalizeTo(4, end(4, RELEASED), retry(4));
    assertIncoming("delivered final", "delivered final");
  }

  @Test
  void anOutcomeIsRetractedWithItsDelayOrFailedResponse() throws IOException {
    see(delay(1), delivery(1, 1, Outcome.EXECUTED), response(1, false));
    assertEquals("payout-delayed", status(IN, 1));
    assertEquals("refund-needs-retry", status(OUT, 1));
    assertTrue(node.log().fill(1, 1, List.of()));
    assertEquals("pending", status(IN, 1));
    assertEquals("refund-pending", status(OUT, 1));
    assertEquals(Map.of(), node.index().delayed(IN, false));
    assertEquals(Map.of(), node.index().unhandledResponses(OUT));
  }

  @Test
  void aRefundWhoseCancellationIsNotFinalizedShowsNoClaim() throws IOException {
    finalizeTo(1, new InboxEvent.TransferDelayed(head(1), TX, 1, true, DELAY), response(1, true));
    see(end(2, CANCELLED));

    assertEquals("cancelled", status(OUT, 1));
    assertEquals(Optional.empty(), node.report(OUT, 1).verdict().claim());
  }

  @Test
  void aDeliveryThatMovesToALaterBlockStaysVisible() throws IOException {
    see(delivery(1, 2, Outcome.FAILED));
    see(delivery(2, 2, Outcome.EXECUTED));
    finalizeTo(1);
    assertEquals("delivered", status(IN, 2));
  }

  @Test
  void theEndOfAReusedDelayIdLeavesItsFormerMessageAlone() throws IOException {
    see(delay(1), delivery(1, 1, Outcome.EXECUTED));
    finalizeTo(1, delivery(1, 1, Outcome.EXECUTED));
    see(end(3, CANCELLED));
    assertEquals("delivered final", status(IN, 1));
  }

  @Test
  void aReplayAsAnUnfinalizedBlockKeepsTheFinalizedFacts() throws IOException {
    finalizeTo(1, response(1, false));
    node.restart();
    see(response(1, false));
    assertEquals("refund-needs-retry", status(OUT, 1));
    assertTrue(node.report(OUT, 1).message().status().reason().isPresent());
  }

  @Test
  void watchersLearnOfFinalityAndOfARetraction() throws Exception {
    InboxEvent kept = delivery(1, 1, Outcome.EXECUTED);
    see(kept, delivery(2, 2, Outcome.EXECUTED));
    assertIncoming("delivered", "delivered");
    List<MessageIndex.Change> changes = new CopyOnWriteArrayList<>();
    node.index().setChangeListener(changes::addAll);
    finalizeTo(2, kept);
    assertIncoming("delivered final", "pending");
    assertEquals(
        Set.of(new MessageIndex.Change(IN, 1, 1), new MessageIndex.Change(IN, 2, 2)),
        Set.copyOf(changes));
  }

  /**
   * Clients stop waiting if a message has a status and its field {@code unknown} gives a lasting
   * reason. So that field must stay empty until the delivery is finalized, even if the source's
   * nodes do not respond.
   */
  @Test
  void silentSourceNodesDoNotEndTheWaitForFinality() throws IOException {
    node.peers = new NodeView.PeerReports(true, false, false);
    see(delivery(1, 3, Outcome.EXECUTED));
    assertEquals("delivered", status(IN, 3));
    assertEquals(Optional.empty(), node.report(IN, 3).verdict().unknown());
  }

  @Test
  void theBackfillRetractsADelayAndRevertDataOfAnEarlierRelease() throws IOException {
    node.index().onDelay(IN, 1, DELAY, false);
    node.index().onFailure(IN, 1, Bytes.of(1));
    node.index().onFinal(IN, 1, EXECUTED, MessageStage.EXECUTED, TX, 1_000);
    node.restart();
    node.log().onFinalized(9, 9, List.of(), 1);
    assertEquals("payout-delayed", status(IN, 1), "the delay may be real");
    assertTrue(node.log().fill(1, 8, List.of(delivery(1, 1, Outcome.EXECUTED))));
    assertEquals("delivered final", status(IN, 1));
    assertEquals(Bytes.EMPTY, node.index().facts(IN, 1).getFirst().reason());
  }

  @Test
  void anEarlierReleasesUnfinalizedPayoutOrRetryIsNeverFinal() throws IOException {
    List<Outcome> outcomes = List.of(Outcome.EXECUTED, Outcome.FAILED);
    node.index().onFinal(IN, 1, outcomes, MessageStage.EXECUTED, TX, 1_000);
    node.index().onDelay(IN, 1, DELAY, true);
    node.index().onDelay(IN, 1, DELAY.ended(RELEASED), false);
    node.index().onRetried(IN, 2, TX, 2_000, false);
    node.restart();
    assertIncoming("delivered", "delivered");
    node.log().onFinalized(9, 9, List.of(), 1);
    setGap(IndexStatus.Reason.PRUNED);
    assertIncoming("unknown", "unknown");
  }

  @Test
  void anEarlierReleasesOutcomeIsFinalOnceItsBlockProvesUnreadable() throws IOException {
    node.index().onOutcomes(IN, 1, EXECUTED, MessageStage.EXECUTED, TX, 1_000);
    node.log().onFinalized(9, 9, List.of(), 1);
    see(delivery(10, 2, Outcome.EXECUTED));
    setGap(IndexStatus.Reason.NOT_READ);
    assertIncoming("delivered", "delivered");
    setGap(IndexStatus.Reason.PRUNED);
    assertIncoming("delivered final", "delivered");
  }

  static LongStream seeds() {
    return Seeds.range(1, 12);
  }

  /**
   * As with the real follower, the node reads the unfinalized block at each height only once,
   * unless it restarts. It thus misses the replacement blocks of a reorg until they are finalized.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeThatSawForksAgreesWithOneThatReadOnlyFinalizedBlocks(long seed) throws IOException {
    Random random = new Random(seed);
    ForkingChain chain = new ForkingChain(random);
    try (IndexedNode reference = new IndexedNode(folder.resolve("reference"))) {
      for (int step = 0; step < 50; step++) {
        chain.mine();
        node.log().onLatest(chain.events(chain.head(), chain.head()), 1);
        if (random.nextInt(3) == 0) {
          chain.fork(random.nextLong(finalized, chain.head()));
        }
        if (random.nextInt(40) == 0) {
          node.restart();
          node.log().onLatest(chain.events(1, chain.head()), 1);
        }
        if (random.nextInt(4) == 0 || step % 10 == 9) {
          long last = step % 10 == 9 ? chain.head() : 1 + random.nextLong(finalized, chain.head());
          List<InboxEvent> events = chain.events(finalized + 1, last);
          reference.log().onFinalized(finalized + 1, last, events, 1);
          finalizeTo(last, events.toArray(InboxEvent[]::new));
        }
        assertAgrees(reference, finalized == chain.head());
      }
    }
  }

  private void assertAgrees(IndexedNode reference, boolean isAllFinalized) throws IOException {
    for (StreamId stream : List.of(IN, OUT)) {
      for (long at = 1; at <= ForkingChain.MESSAGES; at++) {
        MessageReport expected = reference.report(stream, at);
        MessageReport actual = node.report(stream, at);
        if (isAllFinalized || actual.verdict().isFinal()) {
          assertEquals(expected, actual);
        }
        assertEquals(reference.index().facts(stream, at), node.index().facts(stream, at));
        assertEquals(
            reference.index().finalReceipt(stream, at), node.index().finalReceipt(stream, at));
      }
    }
  }

  private void setGap(IndexStatus.Reason reason) {
    List<IndexStatus.Gap> blocks = List.of(new IndexStatus.Gap(1, 8, reason));
    node.gaps =
        new IndexStatus(
            List.of(new IndexStatus.StreamIndex(IN, OptionalLong.of(2), 2, List.of(), blocks)));
  }

  private void see(InboxEvent... events) {
    node.log().onLatest(List.of(events), 1);
  }

  private void finalizeTo(long block, InboxEvent... events) {
    node.log().onFinalized(finalized + 1, block, List.of(events), 1);
    finalized = block;
  }

  private void assertIncoming(String transfer, String retryable) throws IOException {
    assertEquals(List.of(transfer, retryable), List.of(status(IN, 1), status(IN, 2)));
  }

  private String status(StreamId stream, long index) throws IOException {
    MessageVerdict verdict = node.report(stream, index).verdict();
    return verdict.status().word() + (verdict.isFinal() ? " final" : "");
  }

  private static InboxEvent delivery(long block, long index, Outcome outcome) {
    return new InboxEvent.Delivered(
        head(block), TX, index, index, BridgeAddress.ZERO, List.of(outcome));
  }

  private static InboxEvent response(long block, boolean isHandled) {
    return new InboxEvent.AnswerReceived(
        head(block), TX, 1, Outcome.FAILED, Bytes.of(1), isHandled, 9);
  }

  private static InboxEvent delay(long block) {
    return new InboxEvent.TransferDelayed(head(block), TX, 1, false, DELAY);
  }

  private static InboxEvent end(long block, TransferDelay.State end) {
    return new InboxEvent.DelayEnded(head(block), TX, DELAY.id(), end);
  }

  private static InboxEvent retry(long block) {
    return new InboxEvent.Retried(head(block), TX, 2);
  }
}
