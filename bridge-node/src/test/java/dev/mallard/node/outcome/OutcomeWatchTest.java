package dev.mallard.node.outcome;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.node.status.OutcomeCheck.DIVERGED;
import static dev.mallard.node.status.OutcomeCheck.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.node.status.OutcomeCheck;
import dev.mallard.node.status.Unknown;
import dev.mallard.node.store.index.MessageIndex.Change;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.History.GatewayResult;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/**
 * Tests how a node checks a message's outcome against the chains while their RPC endpoints fail or
 * lag.
 */
final class OutcomeWatchTest {
  private static final StreamId STREAM = new StreamId(new RsmId(1), new RsmId(2));
  private static final BridgeAddress GATEWAY = BridgeAddress.fromHex("0x" + "ab".repeat(20));
  private static final OutcomeCheck PROVISIONAL = NONE.provisional();

  private final Set<Change> changes = ConcurrentHashMap.newKeySet();
  private final AtomicLong nanos = new AtomicLong();

  /**
   * The stream's progress as the fake chains report it; empty while their RPC endpoints are down.
   */
  private volatile Optional<StreamProgress> ends = Optional.empty();

  private volatile Optional<GatewayResult> gatewayResult = Optional.empty();
  private volatile boolean hasRpcs = true;
  private volatile CompletableFuture<Boolean> hang = CompletableFuture.completedFuture(true);

  private final OutcomeWatch watch =
      new OutcomeWatch(Map.of(STREAM, new FakeChains()), changes::add, nanos::get);

  @Test
  void aNodeWithoutAnRpcReliesOnTheValidatorsAtOnce() {
    hasRpcs = false;
    assertEquals(NONE, check(1));
  }

  @Test
  void anOutageFromTheStartDelaysFinalityForTheGracePeriod() {
    assertChangesAfterGrace(() -> check(1), PROVISIONAL::equals, NONE::equals);
  }

  @Test
  void aLaterOutageDelaysOnlyUncomparedMessagesForTheGracePeriod() {
    show(1, 1, true);
    await(1, NONE);
    ends = Optional.empty();
    assertEquals(NONE, check(1));
    assertChangesAfterGrace(() -> check(2), PROVISIONAL::equals, NONE::equals);
    waitFor("a notification", () -> changes.contains(new Change(STREAM, 2, 2)));

    show(2, 2, false);
    await(2, DIVERGED);
  }

  @Test
  void aLongOutageStillCountsAfterATimeWithoutRequests() {
    assertChangesAfterGrace(() -> check(1), PROVISIONAL::equals, NONE::equals);
    hang = new CompletableFuture<>();
    nanos.addAndGet(2 * OutcomeWatch.GRACE.toNanos());
    assertEquals(NONE, check(1));
    hang.complete(true);
  }

  @Test
  void anOldOutageMakesNoLaterMessageFinal() {
    assertChangesAfterGrace(() -> check(1), PROVISIONAL::equals, NONE::equals);
    hang = new CompletableFuture<>();
    nanos.addAndGet(2 * OutcomeWatch.GRACE.toNanos());
    assertEquals(PROVISIONAL, check(2));
    hang.complete(true);
  }

  @Test
  void aDestinationRpcThatStandsStillCountsAsAnOutage() {
    show(2, 1, true);
    assertChangesAfterGrace(() -> check(2), PROVISIONAL::equals, NONE::equals);
  }

  @Test
  void aDivergenceSparesConfirmedMessagesAndOutlastsAnOutage() {
    show(1, 1, true);
    await(1, NONE);
    show(2, 2, false);
    await(2, DIVERGED);
    assertEquals(NONE, check(1));
    assertEquals(NONE, watch.check(executed(1, BridgeAddress.ZERO), /* isContradicted= */ true));

    ends = Optional.empty();
    for (int i = 0; i < 10; i++) {
      nanos.addAndGet(OutcomeWatch.GRACE.toNanos() / 2);
      assertEquals(DIVERGED, check(2));
    }
    show(2, 2, true);
    await(2, NONE);
  }

  @Test
  void entriesThatTheSourceLacksAreADivergenceOnlyAfterTheGracePeriod() {
    show(0, 1, false);
    waitFor("the comparison", () -> check(1).gap().isPresent());
    assertChangesAfterGrace(() -> check(1), OutcomeWatchTest::isAwaited, DIVERGED::equals);
  }

  @Test
  void anUnreadableGatewayIsAwaitedForTheGracePeriod() {
    show(1, 1, true);
    Supplier<OutcomeCheck> check = () -> watch.check(executed(1, GATEWAY), false);
    assertChangesAfterGrace(check, OutcomeWatchTest::isAwaited, found -> found.gap().isPresent());

    gatewayResult = Optional.of(new GatewayResult(Optional.empty(), true));
    waitFor("the result", () -> afterASecond(check).equals(NONE));
  }

  private static boolean isAwaited(OutcomeCheck check) {
    return check.gap().filter(Unknown::resolvesItself).isPresent();
  }

  private void assertChangesAfterGrace(
      Supplier<OutcomeCheck> check, Predicate<OutcomeCheck> before, Predicate<OutcomeCheck> after) {
    long start = nanos.get();
    waitFor("a change", () -> !before.test(afterASecond(check)));
    assertTrue(nanos.get() - start >= OutcomeWatch.GRACE.toNanos());
    assertTrue(after.test(check.get()));
  }

  private void await(long index, OutcomeCheck expected) {
    waitFor(expected.toString(), () -> afterASecond(() -> check(index)).equals(expected));
  }

  private OutcomeCheck afterASecond(Supplier<OutcomeCheck> check) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
    return check.get();
  }

  private OutcomeCheck check(long index) {
    return watch.check(executed(index, BridgeAddress.ZERO), /* isContradicted= */ false);
  }

  private void show(long sent, long executed, boolean isGenuine) {
    ends =
        Optional.of(
            new StreamProgress(
                STREAM.source(), STREAM.destination(), sent, executed, 0, isGenuine, true));
  }

  private static MessageRecord executed(long index, BridgeAddress recipient) {
    MessageOutcome outcome =
        new MessageOutcome(
            Optional.of(Hash32.ZERO),
            Optional.empty(),
            Optional.of(Outcome.EXECUTED),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Map.of());
    Bytes account = Bytes.wrap(recipient.toBytes());
    return new MessageRecord(
        STREAM,
        index,
        1,
        1,
        account,
        account,
        0,
        0,
        0,
        Optional.empty(),
        Optional.empty(),
        outcome,
        TransferAccounts.NONE);
  }

  private final class FakeChains implements OutcomeWatch.Chains {
    @Override
    public boolean canCompare() {
      return hasRpcs;
    }

    @Override
    public StreamProgress compare(long index) throws IOException {
      boolean _ = hang.join();
      return ends.orElseThrow(() -> new IOException("down"));
    }

    @Override
    public Optional<BridgeAddress> gateway() {
      return Optional.of(GATEWAY);
    }

    @Override
    public GatewayResult gatewayResult(MessageId id, Hash32 deliveredIn) throws IOException {
      return gatewayResult.orElseThrow(() -> new IOException("down"));
    }
  }
}
