package dev.mallard.node.store.index;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the data that the index keeps besides lifecycle stages: token transfers, transactions and
 * outcomes that remote nodes report, and messages of unfinalized blocks.
 */
class MessageDetailsIndexTest {
  private static final BridgeAddress BRIDGE = address(50);
  private static final BridgeAddress ALICE = address(51);
  private static final BridgeAddress BOB = address(52);
  private static final BridgeAddress CAROL = address(53);

  @TempDir Path folder;
  private BridgeStore store;
  private MessageIndex index;

  @BeforeEach
  void open() throws Exception {
    store =
        BridgeStore.open(
            folder,
            StoreFixtures.identity(),
            StoreLimits.defaults(),
            UnaryOperator.identity(),
            Map.of(OUT.source(), BRIDGE, IN.source(), BRIDGE),
            Map.of());
    index = store.messages();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static OutboxEntry entry(long index, BridgeAddress sender, Bytes payload) {
    return new OutboxEntry(
        index,
        Bytes.wrap(sender.toBytes()),
        Bytes.wrap(BRIDGE.toBytes()),
        50_000,
        OutboxEntry.RECEIPT,
        0,
        BigInteger.ONE,
        payload);
  }

  private static Bytes transfer(BridgeAddress from, BridgeAddress to) {
    return Bytes.concatenate(
        Bytes.ofUnsignedLong(1),
        Bytes.repeat((byte) 0, 51),
        Bytes.of(42),
        Bytes.wrap(from.toBytes()),
        Bytes.wrap(to.toBytes()));
  }

  /** Indexes a token transfer whose message is sent by the TokenBridge. */
  private void addTransfer(StreamId stream, long message, BridgeAddress from, BridgeAddress to) {
    index.onEntries(
        stream,
        1,
        1,
        List.of(entry(message, BRIDGE, transfer(from, to))),
        stream.equals(OUT) ? List.of(hash(message)) : List.of());
  }

  private MessageIndex.Page transfersOf(BridgeAddress account, Optional<String> before, int limit)
      throws StoreException {
    return index.search(
        new MessageQuery(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(account),
            Optional.empty(),
            before,
            limit));
  }

  private List<String> idsOf(BridgeAddress account) throws StoreException {
    return transfersOf(account, Optional.empty(), 50).messages().stream()
        .map(MessageRecord::id)
        .toList();
  }

  private void awaitMessage(StreamId stream, long message) throws Exception {
    waitFor("the update is indexed", () -> index.find(stream, message).isPresent());
  }

  private boolean has(StreamId stream, Predicate<MessageRecord> predicate) throws StoreException {
    return index.find(stream, 1).filter(predicate).isPresent();
  }

  private MessageRecord find(StreamId stream, long message) throws StoreException {
    return index.find(stream, message).orElseThrow();
  }

  private List<String> idsOf(BridgeAddress account, MessageParty.Role role) throws StoreException {
    MessageParty party = new MessageParty(Bytes.wrap(account.toBytes()), role);
    return index.search(MessageQuery.of(party, Optional.empty(), 50)).messages().stream()
        .map(MessageRecord::id)
        .toList();
  }

  @Test
  void aPartyIsFoundInItsRoleInMessagesAndTransfers() throws Exception {
    addTransfer(OUT, 1, ALICE, BOB);
    addTransfer(IN, 1, BOB, ALICE);
    index.onEntries(OUT, 1, 1, List.of(entry(2, ALICE, Bytes.of(1))), List.of(hash(2)));
    awaitMessage(OUT, 2);
    assertEquals(List.of("1-2-2", "1-2-1"), idsOf(ALICE, MessageParty.Role.SENDER));
    assertEquals(List.of("2-1-1"), idsOf(ALICE, MessageParty.Role.RECIPIENT));
    assertEquals(List.of("1-2-2", "2-1-1", "1-2-1"), idsOf(ALICE, MessageParty.Role.ANY));
    assertEquals(List.of("1-2-2", "2-1-1", "1-2-1"), idsOf(BRIDGE, MessageParty.Role.RECIPIENT));
    assertEquals(List.of(), idsOf(CAROL, MessageParty.Role.ANY));
  }

  @Test
  void searchByAccountFindsSentAndReceivedTransfers() throws Exception {
    addTransfer(OUT, 1, ALICE, BOB);
    addTransfer(IN, 1, BOB, ALICE);
    addTransfer(OUT, 2, ALICE, ALICE);
    index.onEntries(OUT, 1, 1, List.of(entry(3, CAROL, transfer(ALICE, BOB))), List.of(hash(3)));
    awaitMessage(OUT, 3);
    assertEquals(List.of("1-2-2", "2-1-1", "1-2-1"), idsOf(ALICE));
    assertEquals(List.of("2-1-1", "1-2-1"), idsOf(BOB));
    assertEquals(List.of(), idsOf(CAROL), "only a TokenBridge message counts as a transfer");
    assertEquals(Optional.empty(), find(OUT, 3).transfer());
    assertEquals(BigInteger.valueOf(42), find(OUT, 1).transfer().orElseThrow().amount());

    MessageIndex.Page first = transfersOf(ALICE, Optional.empty(), 2);
    MessageIndex.Page second = transfersOf(ALICE, first.next(), 2);
    assertEquals(List.of("1-2-1"), second.messages().stream().map(MessageRecord::id).toList());
    assertEquals(Optional.empty(), second.next());
  }

  private static EntryFact atSource(
      Hash32 transaction, long seconds, Optional<TransferDelay> delay) {
    return new EntryFact(transaction, seconds, Optional.empty(), Bytes.EMPTY, delay);
  }

  private static EntryFact failed(Hash32 transaction, long seconds, Bytes reason) {
    return new EntryFact(
        transaction, seconds, Optional.of(Outcome.FAILED), reason, Optional.empty());
  }

  private static EntryFact executed(
      Hash32 transaction, long seconds, Optional<TransferDelay> delay) {
    return new EntryFact(transaction, seconds, Optional.of(Outcome.EXECUTED), Bytes.EMPTY, delay);
  }

  @Test
  void factsComeOnlyFromFinalizedBlocks() throws Exception {
    addTransfer(OUT, 1, ALICE, BOB);
    index.onStage(OUT, 1, 1, MessageStage.SENT, 7_000);
    addTransfer(IN, 1, BOB, ALICE);
    index.onOutcomes(IN, 1, List.of(Outcome.FAILED), MessageStage.EXECUTED, hash(70), 9_999);
    index.onFailure(IN, 1, Bytes.of(1, 2, 3, 4));
    waitFor("it is executed", () -> has(IN, message -> message.status().outcome().isPresent()));
    assertEquals(List.of(atSource(hash(1), 7, Optional.empty())), index.facts(OUT, 1));
    assertEquals(List.of(), index.facts(IN, 1), "its block is not finalized");
    assertEquals(List.of(), index.facts(IN, 2), "the message is unknown");

    index.onFinal(IN, 1, List.of(Outcome.FAILED), MessageStage.EXECUTED, hash(71), 8_000);
    waitFor("it is final", () -> !index.facts(IN, 1).isEmpty());
    assertEquals(List.of(failed(hash(71), 8, Bytes.of(1, 2, 3, 4))), index.facts(IN, 1));
    assertEquals(
        Optional.of(hash(71)),
        find(IN, 1).status().deliveryTransaction(),
        "a reorg moved the delivery to another block");
    assertTrue(find(IN, 1).status().isBlockTime(MessageStage.EXECUTED));
    assertEquals(9_999L, find(IN, 1).status().observed().get(MessageStage.EXECUTED));
    assertEquals(8_000L, find(IN, 1).status().times().get(MessageStage.EXECUTED));
  }

  @Test
  void remoteFactsAreStoredButTheLocalReceiptTakesPrecedence() throws Exception {
    addTransfer(OUT, 1, ALICE, BOB);
    addTransfer(IN, 1, BOB, ALICE);
    index.onFact(IN, 1, MessageStage.SENT, atSource(hash(80), 5, Optional.empty()));
    index.onFact(OUT, 1, MessageStage.EXECUTED, failed(hash(81), 6, Bytes.of(9)));
    index.onOutcomes(OUT, 1, List.of(Outcome.EXPIRED), MessageStage.RECEIPT, hash(82), 9_000);
    waitFor(
        "its receipt is there",
        () -> has(OUT, message -> message.status().receiptTransaction().isPresent()));
    close();
    open();
    MessageRecord incoming = find(IN, 1);
    assertEquals(Optional.of(hash(80)), incoming.sourceTransaction());
    assertEquals(5_000L, incoming.status().times().get(MessageStage.SENT));
    assertEquals(List.of(), index.facts(IN, 1), "remote reports are not served as local facts");
    MessageRecord outgoing = find(OUT, 1);
    assertEquals(Optional.of(hash(81)), outgoing.status().deliveryTransaction());
    assertEquals(6_000L, outgoing.status().times().get(MessageStage.EXECUTED));
    assertEquals(
        Optional.of(Outcome.EXPIRED), outgoing.status().outcome(), "the receipt is certified");
    assertEquals(1, countOf(hash(80)));
    assertEquals(1, countOf(hash(81)));
  }

  /**
   * An executed transfer has no refund, so the source's report of a cancelled refund is false.
   * Showing it would make the recipient think that the tokens never arrived.
   */
  @Test
  void aDelayReportedByTheSourceIsIgnoredForAnExecutedTransfer() throws Exception {
    addTransfer(IN, 1, BOB, ALICE);
    index.onOutcomes(IN, 1, List.of(Outcome.EXECUTED), MessageStage.EXECUTED, hash(70), 9_000);
    TransferDelay falseDelay = new TransferDelay(7, TransferDelay.State.CANCELLED, 0);
    index.onFact(IN, 1, MessageStage.RECEIPT, atSource(hash(80), 5, Optional.of(falseDelay)));
    waitFor(
        "its receipt is there",
        () -> has(IN, message -> message.status().has(MessageStage.RECEIPT)));
    assertEquals(Optional.empty(), find(IN, 1).status().delay());
  }

  /**
   * If replaced transactions stayed listed, Byzantine remote nodes could grow the index without
   * limit by reporting a new transaction for the same message each time.
   */
  @Test
  @Tag("G-4")
  void aReplacedTransactionIsNoLongerListed() throws Exception {
    addTransfer(OUT, 1, ALICE, BOB);
    index.onFact(OUT, 1, MessageStage.EXECUTED, executed(hash(81), 6, Optional.empty()));
    index.onFact(OUT, 1, MessageStage.EXECUTED, executed(hash(82), 7, Optional.empty()));
    waitFor("the last one is listed", () -> countOf(hash(82)) == 1);
    assertEquals(0, countOf(hash(81)));
  }

  private int countOf(Hash32 transaction) throws StoreException {
    MessageQuery query =
        new MessageQuery(
            Optional.empty(),
            Optional.of(transaction),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            5);
    return index.search(query).messages().size();
  }

  private static OutboxEntry retryableEntry() {
    OutboxEntry one = entry(1, ALICE, Bytes.EMPTY);
    return new OutboxEntry(
        1, one.sender(), one.recipient(), 50_000, OutboxEntry.KEEP, 0, one.fee(), Bytes.EMPTY);
  }

  @Test
  void aRetriedMessageIsShownAsExecuted() throws Exception {
    index.onEntries(IN, 1, 1, List.of(retryableEntry()), List.of());
    index.onOutcomes(IN, 1, List.of(Outcome.FAILED), MessageStage.EXECUTED, hash(70), 9_000);
    index.onFinal(IN, 1, List.of(Outcome.FAILED), MessageStage.EXECUTED, hash(70), 8_000);
    waitFor("its failure is final", () -> !index.facts(IN, 1).isEmpty());
    assertTrue(index.find(IN, 1).orElseThrow().has(OutboxEntry.KEEP));
    index.onRetried(IN, 1, hash(71), 20_000, false);
    waitFor(
        "the retry is indexed",
        () -> has(IN, m -> m.status().outcome().equals(Optional.of(Outcome.EXECUTED))));
    assertEquals(Optional.of(hash(71)), find(IN, 1).status().deliveryTransaction());
    assertEquals(
        hash(70), index.facts(IN, 1).getFirst().transaction(), "the retry is not finalized");
    index.onRetried(IN, 1, hash(71), 20_000, true);
    waitFor("that is final", () -> index.facts(IN, 1).getFirst().transaction().equals(hash(71)));
  }

  /**
   * A failed message may succeed on a retry, so a later report of its outcome from the destination
   * must replace the earlier one.
   */
  @Test
  void theLatestRemoteFactWins() throws Exception {
    addTransfer(OUT, 1, ALICE, BOB);
    index.onFact(OUT, 1, MessageStage.EXECUTED, failed(hash(81), 6, Bytes.of(9)));
    index.onFact(OUT, 1, MessageStage.EXECUTED, executed(hash(82), 7, Optional.empty()));
    waitFor(
        "the retry is indexed",
        () -> has(OUT, m -> m.status().outcome().equals(Optional.of(Outcome.EXECUTED))));
  }

  /**
   * The receipt reports only the failed first attempt, so the destination's report of a successful
   * retry must override it.
   */
  @Test
  void aRetriedMessageIsShownAsExecutedAtTheSourceDespiteItsReceipt() throws Exception {
    index.onEntries(OUT, 1, 1, List.of(retryableEntry()), List.of(hash(1)));
    index.onOutcomes(OUT, 1, List.of(Outcome.FAILED), MessageStage.RECEIPT, hash(82), 9_000);
    waitFor(
        "it failed", () -> has(OUT, m -> m.status().outcome().equals(Optional.of(Outcome.FAILED))));
    index.onFact(OUT, 1, MessageStage.EXECUTED, executed(hash(81), 6, Optional.empty()));
    waitFor(
        "the retry is indexed",
        () -> has(OUT, m -> m.status().outcome().equals(Optional.of(Outcome.EXECUTED))));
  }

  @Test
  void delayedPayoutsAreListedUntilReleased() throws Exception {
    addTransfer(IN, 1, BOB, ALICE);
    addTransfer(IN, 2, BOB, ALICE);
    TransferDelay one = new TransferDelay(11, TransferDelay.State.LIMIT, 60_000);
    TransferDelay other = new TransferDelay(12, TransferDelay.State.PAUSE, 0);
    index.onDelay(IN, 1, one, false);
    index.onDelay(IN, 2, other, false);
    waitFor("they wait", () -> index.delayed(IN, false).size() == 2);
    index.onDelay(IN, 1, one.ended(TransferDelay.State.RELEASED), false);
    waitFor("one is paid", () -> index.delayed(IN, false).size() == 1);
    close();
    open();
    assertEquals(Map.of(2L, other), index.delayed(IN, false));
    assertEquals(Map.of(), index.delayed(IN, true), "no delay is finalized");
    assertFalse(find(IN, 1).status().delay().orElseThrow().isOpen());
    assertEquals(Optional.of(other), find(IN, 2).status().delay());
  }

  /** The read of the latest blocks can miss events, because of a reorg or an RPC that lags. */
  @Test
  void finalizedBlocksSupplyAMissedDelayOrRelease() throws Exception {
    addTransfer(IN, 1, BOB, ALICE);
    addTransfer(IN, 2, BOB, ALICE);
    TransferDelay missed = new TransferDelay(11, TransferDelay.State.PAUSE, 0);
    TransferDelay seen = new TransferDelay(12, TransferDelay.State.LIMIT, 60_000);
    index.onDelay(IN, 1, missed, true);
    index.onDelay(IN, 2, seen, false);
    index.onDelay(IN, 2, seen.ended(TransferDelay.State.RELEASED), true);
    List<Outcome> outcomes = List.of(Outcome.EXECUTED, Outcome.EXECUTED);
    index.onOutcomes(IN, 1, outcomes, MessageStage.EXECUTED, hash(70), 9_000);
    waitFor("they are executed", () -> has(IN, message -> message.status().isExecuted()));
    assertEquals(Optional.of(IN.destination()), find(IN, 1).delayedOn());
    assertEquals(Optional.empty(), find(IN, 2).delayedOn());
  }

  /**
   * The destination reports a delayed payout to the source's nodes as delayed until the block that
   * releases the payout is finalized.
   */
  @Test
  void aDelayedPayoutIsReportedToTheSource() throws Exception {
    addTransfer(IN, 1, BOB, ALICE);
    TransferDelay delay = new TransferDelay(11, TransferDelay.State.LIMIT, 60_000);
    index.onDelay(IN, 1, delay, false);
    index.onOutcomes(IN, 1, List.of(Outcome.EXECUTED), MessageStage.EXECUTED, hash(70), 9_000);
    index.onDelay(IN, 1, delay.ended(TransferDelay.State.RELEASED), false);
    index.onDelay(IN, 1, delay, true);
    index.onFinal(IN, 1, List.of(Outcome.EXECUTED), MessageStage.EXECUTED, hash(70), 8_000);
    waitFor("it is final", () -> !index.facts(IN, 1).isEmpty());
    EntryFact fact = executed(hash(70), 8, Optional.of(delay));
    assertEquals(List.of(fact), index.facts(IN, 1));
    assertEquals(Optional.empty(), find(IN, 1).delayedOn(), "the destination has seen the release");

    addTransfer(OUT, 1, ALICE, BOB);
    index.onOutcomes(OUT, 1, List.of(Outcome.EXECUTED), MessageStage.RECEIPT, hash(71), 9_000);
    index.onFact(OUT, 1, MessageStage.EXECUTED, fact);
    waitFor("the update is indexed", () -> has(OUT, message -> message.delayedOn().isPresent()));
    assertEquals(Optional.of(OUT.destination()), find(OUT, 1).delayedOn());
    assertEquals(Map.of(), index.delayed(OUT, false), "the payout is not on the local chain");
    TransferDelay paid = delay.ended(TransferDelay.State.RELEASED);
    index.onFact(OUT, 1, MessageStage.EXECUTED, executed(hash(70), 8, Optional.of(paid)));
    waitFor("they are paid", () -> has(OUT, message -> message.delayedOn().isEmpty()));
  }

  @Test
  @Tag("DLV-4")
  void aDelayedRefundIsReportedToTheDestination() throws Exception {
    addTransfer(OUT, 1, ALICE, BOB);
    index.onStage(OUT, 1, 1, MessageStage.SENT, 7_000);
    TransferDelay delay = new TransferDelay(11, TransferDelay.State.PAUSE, 0);
    index.onDelay(OUT, 1, delay, true);
    index.onFinal(OUT, 1, List.of(Outcome.FAILED), MessageStage.RECEIPT, hash(72), 9_000);
    index.onFinal(OUT, 1, List.of(Outcome.FAILED), MessageStage.RECEIPT, hash(73), 9_500);
    waitFor("both are final", () -> index.facts(OUT, 1).size() == 2);
    EntryFact receipt = atSource(hash(72), 9, Optional.of(delay));
    assertEquals(List.of(atSource(hash(1), 7, Optional.empty()), receipt), index.facts(OUT, 1));

    addTransfer(IN, 1, BOB, ALICE);
    index.onOutcomes(IN, 1, List.of(Outcome.FAILED), MessageStage.EXECUTED, hash(70), 9_000);
    index.onFact(IN, 1, MessageStage.RECEIPT, receipt);
    waitFor("the update is indexed", () -> has(IN, message -> message.delayedOn().isPresent()));
    MessageRecord refused = find(IN, 1);
    assertEquals(Optional.of(IN.source()), refused.delayedOn());
    assertEquals(Optional.of(hash(72)), refused.status().receiptTransaction());
    assertEquals(9_000L, refused.status().times().get(MessageStage.RECEIPT));
    assertEquals(
        Optional.of(Outcome.FAILED), refused.status().outcome(), "the local outcome is kept");
  }

  @Test
  @Tag("DLV-4")
  void anUnhandledResponseIsListedUntilHandled() throws Exception {
    addTransfer(OUT, 1, ALICE, BOB);
    index.onOutcomes(OUT, 1, List.of(Outcome.FAILED), MessageStage.RECEIPT, hash(72), 9_000);
    index.onAnswer(OUT, 1, 12);
    waitFor("the update is indexed", () -> has(OUT, m -> m.status().untakenAnswer().isPresent()));
    assertEquals(Optional.of(new MessageId(IN, 12)), find(OUT, 1).status().untakenAnswer());
    close();
    open();
    assertEquals(Map.of(1L, 12L), index.unhandledResponses(OUT));
    index.onAnswer(OUT, 1, 0);
    waitFor("the response is handled", () -> has(OUT, m -> m.status().untakenAnswer().isEmpty()));
    assertEquals(Map.of(), index.unhandledResponses(OUT));
  }

  private static UnfinalEntries unfinalizedBlock(long block, long message, Hash32 transaction) {
    return new UnfinalEntries(
        OUT,
        new BlockRef(block, hash(block)),
        1_000 * block,
        List.of(entry(message, BRIDGE, transfer(ALICE, BOB))),
        List.of(transaction));
  }

  private List<Long> newest(int limit) throws StoreException {
    return transfersOf(ALICE, Optional.empty(), limit).messages().stream()
        .map(MessageRecord::index)
        .toList();
  }

  @Test
  @Tag("OUT-2")
  void anUnfinalizedMessageIsVisibleUntilAReorgRemovesItsBlock() throws Exception {
    addTransfer(OUT, 1, ALICE, BOB);
    awaitMessage(OUT, 1);
    index.onUnfinalized(
        List.of(
            unfinalizedBlock(5, 1, hash(1)),
            unfinalizedBlock(6, 2, hash(2)),
            unfinalizedBlock(7, 3, hash(3))));
    assertEquals(Map.of(MessageStage.SENT, 7_000L), find(OUT, 3).status().times());
    assertEquals(List.of(3L, 2L, 1L), newest(50), "the stored message is listed once");
    MessageIndex.Page first = transfersOf(ALICE, Optional.empty(), 2);
    assertEquals(2, first.messages().size());
    assertEquals(1, transfersOf(ALICE, first.next(), 2).messages().getFirst().index());
    assertEquals(List.of(), index.facts(OUT, 3));

    index.onUnfinalized(List.of(unfinalizedBlock(6, 2, hash(9))));
    assertTrue(index.find(OUT, 3).isEmpty(), "a reorg removed its block");
    assertEquals(Optional.of(hash(9)), find(OUT, 2).sourceTransaction());
    assertEquals(List.of(2L, 1L), newest(50));
  }
}
