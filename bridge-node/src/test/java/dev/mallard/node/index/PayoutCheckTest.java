package dev.mallard.node.index;

import static dev.mallard.node.index.PayoutCheck.READ_MILLIS;
import static dev.mallard.node.index.PayoutCheck.RECORDS_MAX;
import static dev.mallard.node.index.PayoutCheck.ROUND_MILLIS;
import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.TransferDelay.State;
import dev.mallard.chain.model.Payout;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.MessageStatus;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.FakePorts;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.family.model.route.RouteTransfer.Progress;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a real message index learns that a token route's waiting payouts are void, because a
 * rewind of the Inbox has undone their entries. The route's records are faked.
 */
final class PayoutCheckTest {
  private static final BridgeAddress ROUTE = address(51);
  private static final long BLOCK = 5;

  @TempDir private Path folder;
  private final Records records = new Records();
  private BridgeStore store;
  private MessageIndex index;

  /** The methods of a chain and of its route that the check calls. */
  public static final class Records {
    final Map<MessageId, Progress> transfers = new HashMap<>();
    final Map<Long, TransferDelay> payouts = new HashMap<>();
    long finalized = BLOCK;
    int requests;

    public RsmId id() {
      return IN.destination();
    }

    public String label() {
      return "the local chain";
    }

    public long block() {
      return finalized;
    }

    public List<RoutePort> routes() {
      return List.of(FakePorts.of(RoutePort.class, () -> requests++, this));
    }

    public BridgeAddress address() {
      return ROUTE;
    }

    public Optional<RouteCustody> custody() {
      return Optional.of(new RouteCustody(RouteMode.LOCK, BridgeAddress.ZERO, 18));
    }

    public Progress progress(RouteTransfer transfer) {
      return transfers.getOrDefault(transfer.id(), new Progress(RouteTransfer.State.UNKNOWN, 0));
    }

    public Optional<Payout> held(RsmId remote, long id) {
      return Optional.of(
          new Payout(
              id(),
              BigInteger.valueOf(id),
              Optional.empty(),
              remote.value(),
              0,
              BridgeAddress.ZERO,
              BigInteger.ONE,
              BridgeAddress.ZERO,
              "",
              Optional.of(Instant.ofEpochSecond(60)),
              Optional.of(ROUTE),
              hash(2),
              Optional.empty()));
    }

    public Optional<TransferDelay> payoutRecord(MessageId id, Hash32 executedIn)
        throws IOException {
      if (!payouts.containsKey(id.index())) {
        throw new IOException("pruned history");
      }
      return Optional.of(payouts.get(id.index()));
    }

    void set(StreamId stream, long number, RouteTransfer.State state, long payout) {
      transfers.put(new MessageId(stream, number), new Progress(state, payout));
    }
  }

  @BeforeEach
  void open() throws IOException {
    store =
        BridgeStore.open(
            folder,
            StoreFixtures.identity(),
            StoreLimits.defaults(),
            UnaryOperator.identity(),
            Map.of(),
            Map.of());
    index = store.messages();
    index.setRoutes(IN.source(), List.of(ROUTE));
    index.setRoutes(IN.destination(), List.of(ROUTE));
    assertTrue(index.write(facts -> facts.onBlocksRead(IN, 1, BLOCK)));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private PayoutCheck check(InboxRecovery recovery) {
    return check(index, recovery);
  }

  private PayoutCheck check(MessageIndex messages, InboxRecovery recovery) {
    WatchedChain chain =
        new WatchedChain(
            IN.destination(),
            List.of(() -> FakePorts.of(Deployment.class, () -> records.requests++, records)));
    return new PayoutCheck(messages, IN, recovery, () -> chain, () -> true);
  }

  /** Indexes an incoming transfer as executed, or an outgoing one as failed. */
  private void finish(StreamId stream, long number) {
    Bytes route = Bytes.wrap(ROUTE.toBytes());
    OutboxEntry entry =
        new OutboxEntry(number, route, route, 0, 0, 0, BigInteger.ONE, Bytes.repeat((byte) 1, 100));
    Outcome outcome = stream.equals(IN) ? Outcome.EXECUTED : Outcome.FAILED;
    MessageStage stage = stream.equals(IN) ? MessageStage.EXECUTED : MessageStage.RECEIPT;
    assertTrue(
        index.write(facts -> {
          facts.onEntries(stream, number, 1, List.of(entry), List.of());
          facts.inBlock(BLOCK).onFinal(stream, number, List.of(outcome), stage, hash(1), 1_000);
        }));
  }

  private void delay(StreamId stream, long number, long payout) {
    finish(stream, number);
    TransferDelay delay = new TransferDelay(TransferDelay.routeId(ROUTE, payout), State.PAUSE, 0);
    assertTrue(index.write(facts -> facts.inBlock(BLOCK).onDelay(stream, number, delay, true)));
  }

  private Optional<State> state(StreamId stream, long number) throws IOException {
    return index.find(stream, number).orElseThrow().status().delay().map(TransferDelay::state);
  }

  /** Takes all steps that are due at a time. */
  private static void run(PayoutCheck check, long nowMillis) throws IOException {
    int steps = 0;
    while (check.step(nowMillis)) {
      assertTrue(++steps < 10, "the check never rests");
    }
  }

  @Test
  void voidPayoutsAndRefundsAreCancelledInOneRoundAndOthersStay() throws IOException {
    int last = 2 * RECORDS_MAX + 2;
    for (int number = 1; number <= last; number++) {
      delay(IN, number, number);
    }
    delay(OUT, 1, last + 1);
    records.set(IN, 1, RouteTransfer.State.PAID, 0);
    records.set(IN, last, RouteTransfer.State.UNKNOWN, last);
    records.set(OUT, 1, RouteTransfer.State.SENT, 0);

    run(check(InboxRecovery.NONE), 0);

    assertEquals(List.of(1L, (long) last), List.copyOf(index.delayed(IN, true).keySet()));
    assertEquals(Optional.of(State.CANCELLED), state(IN, last - 1));
    assertEquals(Optional.of(State.CANCELLED), state(OUT, 1));
  }

  @Test
  void aLaggingRpcCancelsNothing() throws IOException {
    delay(IN, 1, 1);
    records.finalized = BLOCK - 1;
    PayoutCheck check = check(InboxRecovery.NONE);
    assertThrows(IOException.class, () -> check.step(0));
    assertEquals(Optional.of(State.PAUSE), state(IN, 1));

    records.finalized = BLOCK;
    run(check, ROUND_MILLIS);
    assertEquals(Optional.of(State.CANCELLED), state(IN, 1));
  }

  @Test
  void anEntryThatIsDeliveredAgainGetsTheFateOfItsFirstDelivery() throws IOException {
    PayoutCheck check = check(new InboxRecovery(1, 0, 3));
    records.set(IN, 2, RouteTransfer.State.PAID, 0);
    records.set(IN, 3, RouteTransfer.State.UNKNOWN, 7);
    run(check, 0);
    for (int number = 1; number <= 4; number++) {
      finish(IN, number);
    }

    run(check, ROUND_MILLIS);

    assertTrue(index.find(IN, 1).orElseThrow().awaitsClaim());
    assertEquals(Optional.of(State.RELEASED), state(IN, 2));
    long revived = TransferDelay.routeId(ROUTE, 7);
    assertEquals(
        Map.of(3L, new TransferDelay(revived, State.LIMIT, 60_000)), index.delayed(IN, true));
    assertEquals(Optional.empty(), state(IN, 4), "its events may just not have been read");
    assertTrue(index.write(facts -> facts.onDelayEnded(IN, revived, State.RELEASED, true)));
    assertEquals(Optional.of(State.RELEASED), state(IN, 3));
  }

  @Test
  void aTokenBridgesTransferAfterARewindIsUnknownUntilItsPayoutIsFound(@TempDir Path other)
      throws IOException {
    InboxRecovery recovery = new InboxRecovery(1, 0, 3);
    try (IndexedNode node = new IndexedNode(other)) {
      node.gaps =
          new IndexStatus(
              List.of(
                  new IndexStatus.StreamIndex(
                      IN, OptionalLong.of(3), 3, List.of(), List.of(), recovery)));
      List<Outcome> outcomes = Collections.nCopies(3, Outcome.EXECUTED);
      InboxEvent delivery =
          new InboxEvent.Delivered(FakeHistory.head(BLOCK), hash(1), 1, 1, ROUTE, outcomes);
      node.log().onFinalized(1, BLOCK, List.of(delivery), 1);
      assertEquals(MessageStatus.UNKNOWN, node.report(IN, 1).verdict().status());
      assertEquals(MessageStatus.DELIVERED, node.report(IN, 2).verdict().status(), "no transfer");

      PayoutCheck check = check(node.index(), recovery);
      records.payouts.put(3L, TransferDelay.PAID_AT_ONCE);
      run(check, 0);
      assertEquals(MessageStatus.UNKNOWN, node.report(IN, 1).verdict().status());
      assertEquals(MessageStatus.DELIVERED, node.report(IN, 3).verdict().status());

      records.payouts.put(1L, new TransferDelay(7, State.PAUSE, 0));
      run(check, ROUND_MILLIS);
      run(check, 2 * ROUND_MILLIS);
      assertEquals(MessageStatus.PAYOUT_DELAYED, node.report(IN, 1).verdict().status());
      node.index().onDelayEnded(IN, 7, State.CANCELLED, true);
      assertEquals(MessageStatus.CANCELLED, node.report(IN, 1).verdict().status());
    }
  }

  @Test
  void onlyAWaitingPayoutCostsRequestsAndAClientsReadSpeedsItsCheck() throws IOException {
    PayoutCheck check = check(InboxRecovery.NONE);
    finish(IN, 1);
    check.onRead(index.find(IN, 1).orElseThrow());
    run(check, 0);
    assertEquals(0, records.requests);

    delay(IN, 2, 1);
    records.set(IN, 2, RouteTransfer.State.UNKNOWN, 1);
    check.onRead(index.find(IN, 2).orElseThrow());
    assertTrue(check.step(0));
    records.transfers.clear();
    check.onRead(index.find(IN, 2).orElseThrow());
    assertFalse(check.step(READ_MILLIS - 1));
    assertTrue(check.step(READ_MILLIS));
    assertEquals(Optional.of(State.CANCELLED), state(IN, 2));
  }
}
