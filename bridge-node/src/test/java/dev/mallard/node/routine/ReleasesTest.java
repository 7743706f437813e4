package dev.mallard.node.routine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.RoutineWork.Attempt;
import dev.mallard.chain.RoutineWork.Budget;
import dev.mallard.chain.TransferDelay;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which payouts nodes release and when, against a model of the TokenBridge. */
final class ReleasesTest {
  private static final RsmId REMOTE = new RsmId(2);
  private static final RsmId THIRD = new RsmId(3);
  private static final Turn ALONE = new Turn(0, 1);
  private static final long CAPACITY = 1_000_000;
  private static final BridgeAddress ROUTE = new RsmId(77).asAddress();

  @TempDir private Path folder;
  private final Bridge bridge = new Bridge();
  private final Set<RsmId> forged = new HashSet<>();
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");

  /**
   * A fake TokenBridge. Releasing a payout costs 1, and takes effect only when the node polls the
   * transaction's progress.
   */
  private static final class Bridge implements RoutineWork {
    private final Map<Long, DelayedPayout> waiting = new TreeMap<>();
    private final Set<RsmId> paused = new HashSet<>();
    private final Map<BridgeAddress, Set<RsmId>> pausedRoutes = new HashMap<>();
    private final Set<Long> reverting = new HashSet<>();
    private final Set<Long> refused = new HashSet<>();
    private final List<Long> sent = new ArrayList<>();
    private int simulations;
    private int listings;
    private int emptyCalls;
    private boolean isClosed;
    private boolean isComplete = true;

    @Override
    public Payouts payouts(ChainHeads heads) {
      listings++;
      return new Payouts(
          List.copyOf(waiting.values()),
          Set.copyOf(paused),
          isComplete,
          Map.copyOf(pausedRoutes),
          isComplete);
    }

    @Override
    public Attempt release(DelayedPayout payout, Budget budget) {
      long key = payout.key().longValue();
      simulations++;
      if (!waiting.containsKey(key)) {
        return new Needless();
      }
      if (refused.contains(key)) {
        return new Refused("the token blocks its owner");
      }
      if (!budget.tryReserve(BigInteger.ONE)) {
        return new OverBudget();
      }
      sent.add(key);
      if (isClosed) {
        return (Sent)
            () -> {
              throw new ChainUnavailableException("closed");
            };
      }
      return (Sent)
          () ->
              reverting.contains(key) || waiting.remove(key) == null
                  ? Progress.REVERTED
                  : Progress.SUCCEEDED;
    }

    @Override
    public Attempt call(BridgeAddress to, Bytes data, long gasMax, Budget budget) {
      emptyCalls++;
      return (Sent) () -> Progress.SUCCEEDED;
    }
  }

  private Releases node(String name, long budget) throws IOException {
    RoutineRecords records = new RoutineRecords(Files.createDirectories(folder.resolve(name)));
    return new Releases(
        bridge,
        BridgeAddress.ZERO,
        new DailyBudget(records, "release", BigInteger.valueOf(budget), () -> now),
        (remote, _) -> Optional.of("forged").filter(_ -> forged.contains(remote)));
  }

  private void delay(long key, RsmId remote, long amount, Duration wait) {
    delay(key, remote, amount, wait, CAPACITY);
  }

  private void delay(long key, RsmId remote, long amount, Duration wait, long capacity) {
    bridge.waiting.put(
        key,
        new DelayedPayout(
            BigInteger.valueOf(key),
            Long.toString(key),
            remote,
            remote.asAddress(),
            BigInteger.valueOf(amount),
            BigInteger.valueOf(capacity),
            now.plus(wait),
            0));
  }

  /**
   * Adds a delayed payout to a token route, in the same token as the TokenBridge's payouts, and
   * returns the payout's key.
   */
  private long delayInRoute(long number, long amount, Instant readyAt) {
    long key = TransferDelay.routeId(ROUTE, number);
    bridge.waiting.put(
        key,
        new DelayedPayout(
            BigInteger.valueOf(key),
            number + "/" + ROUTE.toHex(),
            REMOTE,
            REMOTE.asAddress(),
            BigInteger.valueOf(amount),
            BigInteger.valueOf(CAPACITY),
            readyAt,
            0,
            Optional.of(ROUTE)));
    return key;
  }

  private void run(Releases node, int polls, Duration interval) throws IOException {
    for (int i = 0; i < polls; i++) {
      now = now.plus(interval);
      node.poll(Rounds.at(now, ALONE));
    }
  }

  private void run(Releases node, int minutes) throws IOException {
    run(node, minutes, Duration.ofMinutes(1));
  }

  private static Releases.Report report(Releases node) {
    return Objects.requireNonNull(node.reports().get(REMOTE));
  }

  @Test
  void reportsCountOnlyAfterTheFirstCompleteListing() throws IOException {
    Releases node = node("a", 0);
    bridge.isComplete = false;
    run(node, 1);
    assertFalse(node.hasReportedAll());

    bridge.isComplete = true;
    run(node, 1);
    assertTrue(node.hasReportedAll());

    bridge.isComplete = false;
    run(node, 20);
    assertTrue(node.hasReportedAll());
  }

  @Test
  void aPayoutWaitsForItsTimeAndForTheEndOfAPause() throws IOException {
    delay(1, REMOTE, CAPACITY, Duration.ofMinutes(30));
    Releases node = node("a", 10);
    run(node, 20);
    bridge.paused.add(REMOTE);
    run(node, 100, Duration.ofHours(1));
    assertEquals(0, bridge.simulations);
    assertEquals(new Releases.Report(1, 0, Duration.ZERO, 0, "", 0, Duration.ZERO), report(node));
    bridge.paused.clear();
    run(node, 2);
    assertEquals(List.of(1L), bridge.sent);
    assertEquals(Map.of(), node.reports());
  }

  @Test
  void withoutABudgetPayoutsAreOnlyReported() throws IOException {
    delay(1, REMOTE, CAPACITY, Duration.ZERO);
    Releases node = node("a", 0);
    run(node, 1, Duration.ofDays(33));
    assertEquals(0, bridge.simulations);
    assertEquals(
        new Releases.Report(1, 1, Duration.ofDays(33), 0, "", 0, Duration.ZERO), report(node));
  }

  @Test
  void aForgeryStopsOnlyItsStream() throws IOException {
    forged.add(REMOTE);
    delay(1, REMOTE, CAPACITY, Duration.ZERO);
    delay(2, THIRD, 1, Duration.ZERO);
    Releases node = node("a", 10);
    run(node, 5);
    assertEquals(List.of(2L), bridge.sent);
    assertEquals("forged", report(node).obstacle());
  }

  @Test
  void dustLeavesHalfOfTheBudgetToLaterPayouts() throws IOException {
    LongStream.rangeClosed(1, 100).forEach(key -> delay(key, REMOTE, key, Duration.ZERO));
    delay(101, REMOTE, CAPACITY / 1_000, Duration.ofHours(1));
    run(node("a", 6), 90);
    assertEquals(List.of(100L, 99L, 98L, 101L), bridge.sent);
  }

  @Test
  void dustWithoutALimitStaysDustOnceTheLargePayoutIsReleased() throws IOException {
    LongStream.rangeClosed(1, 100).forEach(key -> delay(key, REMOTE, key, Duration.ZERO, 0));
    delay(101, REMOTE, CAPACITY, Duration.ZERO, 0);
    Releases node = node("a", 8);
    run(node, 30);
    delay(102, REMOTE, CAPACITY, Duration.ZERO, 0);
    run(node, 30);
    assertEquals(List.of(101L, 100L, 99L, 98L, 102L), bridge.sent);
  }

  @Test
  void aTokenWithoutALimitCannotUseTheWholeBudget() throws IOException {
    LongStream.rangeClosed(1, 100).forEach(key -> delay(key, REMOTE, key, Duration.ZERO, 0));
    delay(101, THIRD, CAPACITY, Duration.ofHours(1));
    run(node("a", 4), 90);
    assertEquals(List.of(100L, 99L, 98L, 101L), bridge.sent);
  }

  @Test
  void aTokenWhosePayoutsFailUsesUpItsTurn() throws IOException {
    for (long key = 1; key <= 100; key++) {
      delay(key, REMOTE, 2 * CAPACITY, Duration.ZERO);
      bridge.refused.add(key);
    }
    delay(101, THIRD, CAPACITY, Duration.ZERO);
    run(node("a", 10), 2);
    assertEquals(List.of(101L), bridge.sent);
  }

  @Test
  void aRouteLeavesEveryPartOfTheBudgetToTheTokenBridge() throws IOException {
    LongStream.rangeClosed(1, 100).forEach(number -> delayInRoute(number, CAPACITY, now));
    LongStream.rangeClosed(1, 100).forEach(key -> delay(key, REMOTE, 1, Duration.ofHours(1)));
    delay(101, REMOTE, CAPACITY, Duration.ofHours(2));
    run(node("a", 8), 150);

    assertEquals(List.of(1L, 2L, 101L), bridge.sent.subList(4, bridge.sent.size()));
  }

  @Test
  void aRoutesDustGetsAQuarterOfTheBudget() throws IOException {
    LongStream.rangeClosed(1, 100).forEach(number -> delayInRoute(number, 1, now));
    run(node("a", 8), 30);

    assertEquals(2, bridge.sent.size());
  }

  @Test
  void aRoutesFailuresDoNotHoldUpEvenTheTokenBridgesDust() throws IOException {
    LongStream.rangeClosed(1, 100)
        .forEach(number -> bridge.refused.add(delayInRoute(number, CAPACITY, now)));
    LongStream.rangeClosed(1, 2).forEach(key -> delay(key, REMOTE, 1, Duration.ZERO));
    run(node("a", 10), 3);

    assertEquals(List.of(1L, 2L), bridge.sent);
  }

  @Test
  void aPauseStopsOnlyItsOwnContractsPayouts() throws IOException {
    bridge.paused.add(REMOTE);
    delay(1, REMOTE, CAPACITY, Duration.ZERO);
    long first = delayInRoute(1, CAPACITY, now);
    Releases node = node("a", 10);
    run(node, 3);
    assertEquals(List.of(first), bridge.sent);

    bridge.paused.clear();
    bridge.pausedRoutes.put(ROUTE, Set.of(REMOTE));
    delayInRoute(2, CAPACITY, now);
    run(node, 3);
    assertEquals(List.of(first, 1L), bridge.sent);
  }

  @Test
  void aPayoutThatAwaitsTheVerifierIsNotDueAndAForgeryStopsAConfirmedOne() throws IOException {
    delayInRoute(1, CAPACITY, Instant.ofEpochSecond(TransferDelay.AWAITS_VERIFIER_SECONDS));
    Releases node = node("a", 10);
    run(node, 3, Duration.ofHours(1));
    assertEquals(
        new Releases.Report(1, 0, Duration.ZERO, 0, "", 1, Duration.ofHours(2)), report(node));

    forged.add(REMOTE);
    long key = delayInRoute(1, CAPACITY, Instant.EPOCH);
    run(node, 1);
    assertEquals(
        new Releases.Report(1, 1, Duration.ZERO, 0, "forged", 0, Duration.ZERO), report(node));

    forged.clear();
    run(node, 1);
    assertEquals(List.of(key), bridge.sent);
  }

  @Test
  void tokensTakeTurns() throws IOException {
    LongStream.rangeClosed(1, 3).forEach(key -> delay(key, REMOTE, key * CAPACITY, Duration.ZERO));
    delay(4, THIRD, CAPACITY / 2, Duration.ZERO);
    run(node("a", 10), 5);
    assertEquals(List.of(3L, 4L, 2L, 1L), bridge.sent);
  }

  @Test
  void aPayoutThatKeepsFailingIsAbandonedAlsoAcrossRestarts() throws IOException {
    delay(1, REMOTE, CAPACITY, Duration.ZERO);
    delay(2, REMOTE, CAPACITY, Duration.ZERO);
    bridge.reverting.add(1L);
    bridge.refused.add(2L);
    for (int hour = 0; hour < 100; hour++) {
      run(node("a", 100), 2, Duration.ofMinutes(30));
    }
    assertEquals(List.of(1L, 1L, 1L), bridge.sent);
    assertEquals(3 + Releases.FAILURES_MAX, bridge.simulations);
    Releases node = node("a", 100);
    run(node, 1);
    assertEquals(new Releases.Report(2, 0, Duration.ZERO, 2, "", 0, Duration.ZERO), report(node));
  }

  @Test
  void validatorsShareABacklogAndCoverForOneThatIsOffline() throws IOException {
    LongStream.rangeClosed(1, 200).forEach(key -> delay(key, REMOTE, CAPACITY, Duration.ZERO));
    List<Releases> nodes = List.of(node("a", 80), node("b", 80), node("c", 80));
    for (int second = 0; second < 300; second++) {
      now = now.plusSeconds(1);
      for (int i = 0; i < nodes.size(); i++) {
        nodes.get(i).poll(Rounds.at(now, new Turn(i, 4)));
      }
    }
    assertEquals(Map.of(), bridge.waiting);
    assertEquals(200, bridge.sent.size());
  }

  @Test
  void aTransactionOfAReplacedConnectorDoesNotStopTheWork() throws IOException {
    delay(1, REMOTE, CAPACITY, Duration.ZERO);
    Releases node = node("a", 10);
    bridge.isClosed = true;
    run(node, 1);
    bridge.isClosed = false;
    assertThrows(ChainUnavailableException.class, () -> run(node, 1));
    run(node, 2);
    assertEquals(Map.of(), bridge.waiting);
  }

  @Test
  void aNodeOutsideTheValidatorSetSendsNothing() throws IOException {
    delay(1, REMOTE, CAPACITY, Duration.ZERO);
    node("a", 10).poll(Rounds.at(now, new Turn(-1, 1)));
    assertEquals(0, bridge.simulations);
  }

  @Test
  void anIdleChainIsAskedForABlockInsteadOfCountingAFailure() throws IOException {
    delay(1, REMOTE, CAPACITY, Duration.ofSeconds(30));
    Releases node = node("a", 10);
    ChainHeads old = Rounds.at(now, ALONE).heads();
    for (int second = 0; second < 60; second++) {
      node.poll(new Round(old, now.plusSeconds(second), ALONE, List.of()));
    }
    assertEquals(List.of(1, 0), List.of(bridge.emptyCalls, bridge.simulations));
    run(node, 1);
    assertEquals(List.of(1L), bridge.sent);
  }

  @Test
  void anIdleNodeListsPayoutsSixTimesAnHourAndAfterADelivery() throws IOException {
    Releases node = node("a", 10);
    run(node, 1_200, Duration.ofSeconds(3));
    assertEquals(6, bridge.listings);
    delay(1, REMOTE, CAPACITY, Duration.ZERO);
    node.poll(new Round(Rounds.at(now, ALONE).heads(), now, ALONE, List.of(1L)));
    assertEquals(List.of(1L), bridge.sent);
  }
}
