package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.route.ReserveTopUp;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.audit.SourceCheck.Outcome;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.route.ChosenAllowances;
import dev.mallard.watcher.route.RouteView;
import dev.mallard.watcher.route.WatchedRoute;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what keeps the watcher from confirming a token route's genuine payouts, and what it reports
 * about the route's contract.
 */
final class VerifierTest extends StreamWatchTestBase {
  private static final RsmId HERE = new RsmId(2);
  private static final StreamId BACK = new StreamId(HERE, new RsmId(1));

  private final FakeRoute route = new FakeRoute(clock);
  private final FakeView otherInbox = new FakeView(clock);

  /**
   * Lists a token route whose supply is 1,000. By default the watcher confirms a tenth of the
   * supply per day, which is 100.
   */
  @BeforeEach
  void list() throws IOException {
    route.supply = 1_000;
    listed.add(route.watched());
    restart();
  }

  private long transfer(long amount) {
    inbox.accepted = FakeView.genuine(++source.sent);
    return route.add(Outcome.GENUINE, Optional.empty(), source.sent, amount);
  }

  private void assertConfirmedAfter(Duration time, Long... payouts) {
    now = now.plus(time);
    run(30, 0);
    assertEquals(Set.of(payouts), route.confirmed);
  }

  private void assertConfirmed(Long... payouts) {
    assertConfirmedAfter(Duration.ZERO, payouts);
  }

  private Optional<String> allowance() {
    return watch.routes().getFirst().allowance();
  }

  /** Returns the watch of another stream, whose Inbox has a forged entry. */
  private StreamWatch forgedStream(int from, int to) throws IOException {
    FakeView otherSource = new FakeView(clock);
    otherSource.sent = 9;
    otherInbox.accepted = FakeView.forged(5);
    StreamId id = new StreamId(new RsmId(from), new RsmId(to));
    return new FakeRoute(clock).watch(context, id, otherSource, otherInbox);
  }

  @ParameterizedTest
  @CsvSource({"1, 3, true", "2, 1, true", "3, 1, true", "4, 2, false"})
  void aProofAgainstAnyChainWithARouteStopsItUntilTheRewind(int from, int to, boolean stops)
      throws IOException {
    forgedStream(from, to).poll();
    restart();
    context.proven().update(new StreamId(new RsmId(1), new RsmId(3)), false, true);
    StreamWatch other = forgedStream(from, to);
    transfer(1);
    run(30, 0);
    assertEquals(stops, route.confirmed.isEmpty());

    otherInbox.rewind(FakeView.genuine(4));
    other.poll();
    assertConfirmed(1L);
  }

  @Test
  void aProofStopsAConfirmationThatIsAboutToBeSent() throws IOException {
    route.beforeSending = forgedStream(2, 1)::poll;
    transfer(1);
    assertConfirmed();
    assertEquals("1", alert(AlertKind.FORGERY).chain());
  }

  @Test
  void aReorgIsProvenWithoutAFurtherDelivery() {
    transfer(60);
    transfer(60);
    assertConfirmed(1L);

    source.history = FakeView::forged;
    now = now.plus(Duration.ofDays(1));
    run(30, 1);
    assertEquals(Set.of(1L), route.confirmed);
    assertEquals(AlertKind.FORGERY, alerts.active().getFirst().kind());
  }

  @Test
  void theAllowanceDelaysOldestFirstAndPagesAcrossRestarts() throws IOException {
    transfer(60);
    transfer(250);
    transfer(1);
    assertConfirmed(1L);
    assertEquals(Optional.of("60"), watch.routes().getFirst().allowanceUsed());
    assertTrue(
        alert(AlertKind.ALLOWANCE)
            .remedy()
            .contains("--daily-allowance " + FakeRoute.OTHER.toHex()));

    for (int day = 0; day < 2; day++) {
      restart();
      assertConfirmedAfter(Duration.ofDays(1), 1L);
    }
    restart();
    assertConfirmedAfter(Duration.ofHours(23), 1L);
    assertAlerts(AlertKind.ALLOWANCE, AlertKind.UNCONFIRMED);
    assertConfirmedAfter(Duration.ofHours(1), 1L, 2L, 3L);
    assertAlerts();
  }

  @Test
  void aRestartLetsNoNewerPayoutOvertakeAndRefillsNothing() throws IOException {
    for (int i = 0; i < 600; i++) {
      transfer(1);
    }
    allowances = new ChosenAllowances(Optional.of(BigDecimal.valueOf(300)), Map.of());
    route.count = 1;
    restart();
    run(10, 0);
    route.count = 600;
    run(200, 0);
    restart();
    run(200, 0);
    assertEquals(ids(300), route.confirmed);

    allowances =
        new ChosenAllowances(Optional.empty(), Map.of(FakeRoute.PEER, BigDecimal.valueOf(310)));
    restart();
    run(200, 0);
    assertEquals(ids(310), route.confirmed);
  }

  private static Set<Long> ids(long count) {
    return LongStream.rangeClosed(1, count).boxed().collect(Collectors.toSet());
  }

  @Test
  void aPayoutIsChargedDurablyAndOnceBeforeItIsSent() throws IOException {
    run(10, 0);
    Path file = store.path("allowance-1-2-" + FakeRoute.OTHER.toHex());
    Files.delete(file);
    Files.createDirectories(file.resolve("obstacle"));
    transfer(60);
    assertConfirmed();
    assertTrue(store.alert().isPresent());
    Files.delete(file.resolve("obstacle"));
    Files.delete(file);

    route.beforeSending =
        () -> {
          throw new IOException("connection reset");
        };
    assertConfirmed();
    route.beforeSending = () -> {};
    restart();
    transfer(40);
    assertConfirmed(1L, 2L);
  }

  @Test
  void aCancelledOrUnverifiedPayoutTakesNothing() {
    transfer(500);
    assertConfirmed();
    route.waiting.clear();
    route.add(Outcome.CONFLICT, Optional.empty(), 1, 500);
    route.add(Outcome.GENUINE, Optional.empty(), 9, 500);
    transfer(100);
    assertConfirmed(4L);
  }

  @Test
  void theDefaultIsATenthOfTheFirstSupplyOfAllChains() throws IOException {
    route.mode = RouteMode.ERC7802;
    transfer(1);
    assertConfirmedAfter(Duration.ZERO);
    assertConfirmedAfter(Duration.ofMinutes(2));
    assertTrue(alert(AlertKind.ALLOWANCE).detail().contains("supply is unknown"));

    putPeer(RouteMode.ERC7802, FakeRoute.PEER, 49_900);
    context.supplies().putWaiting(BACK, FakeRoute.PEER, BigInteger.ZERO);
    assertConfirmed(1L);
    assertEquals(Optional.of("150"), allowance());

    route.supply = 1_000_000;
    restart();
    putPeer(RouteMode.ERC7802, FakeRoute.PEER, 0);
    context.supplies().putWaiting(BACK, FakeRoute.PEER, BigInteger.ZERO);
    run(30, 0);
    assertEquals(Optional.of("150"), allowance());
  }

  @Test
  void theDefaultCountsTheGenuinePayoutsThatWaitOnAnyLink() {
    route.mode = RouteMode.ERC7802;
    route.supply = 10;
    transfer(590);
    route.add(Outcome.CONFLICT, Optional.empty(), 1, 5_000);
    putPeer(RouteMode.ERC7802, FakeRoute.PEER, 0);
    run(30, 0);
    assertEquals(Optional.empty(), allowance());
    context.supplies().putWaiting(BACK, FakeRoute.PEER, BigInteger.valueOf(40_000));
    run(30, 0);
    assertEquals(Optional.of("100"), allowance());
  }

  /**
   * Records the token supply of the route's contract on the other chain, whose token has two
   * decimals.
   */
  private void putPeer(RouteMode mode, BridgeAddress token, long supply) {
    var custody = new RouteCustody(mode, token, 2);
    var peer =
        new RouteView.Token(
            custody, TokenMetadata.UNKNOWN, Map.of(HERE, FakeRoute.OTHER), true, false);
    context.supplies().put(new RsmId(1), FakeRoute.PEER, peer, BigInteger.valueOf(supply));
  }

  private void assertNeedsTheOption(String reason, ChosenAllowances enough) throws IOException {
    run(10, 0);
    assertTrue(alert(AlertKind.ALLOWANCE).detail().contains(reason));
    assertTrue(alert(AlertKind.ALLOWANCE).remedy().contains("--daily-allowance"));
    transfer(1);
    assertConfirmed();

    allowances = enough;
    restart();
    assertConfirmed(1L);
    assertAlerts();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noChainOfANativeLockHasADefault(boolean locksHere) throws IOException {
    route.isNative = locksHere;
    if (!locksHere) {
      route.mode = RouteMode.ERC7802;
      putPeer(RouteMode.LOCK, BridgeAddress.ZERO, 50_000);
    }
    assertNeedsTheOption(
        "locks a native token", new ChosenAllowances(Optional.of(BigDecimal.ONE), Map.of()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSuccessorOfANamedRouteGetsNoOtherAllowance(boolean hasGeneral) throws IOException {
    Optional<BigDecimal> general = Optional.of(BigDecimal.TEN).filter(_ -> hasGeneral);
    var predecessor = BridgeAddress.fromHex("0x" + "44".repeat(20));
    allowances = new ChosenAllowances(general, Map.of(predecessor, BigDecimal.ONE));
    route.isSuccessor = true;
    restart();
    assertNeedsTheOption(
        "is a successor", new ChosenAllowances(general, Map.of(FakeRoute.PEER, BigDecimal.ONE)));
  }

  @Test
  void anOldErrorIsNotBlamedForAPayoutThatWaitsForTheAllowance() {
    route.beforeSending =
        () -> {
          route.waiting.remove(1L);
          throw new IOException("the receipt was lost");
        };
    transfer(60);
    transfer(60);
    run(180, 0);
    assertAlerts(AlertKind.ALLOWANCE, AlertKind.UNCONFIRMED);
  }

  @Test
  void aReserveThatCannotBeCheckedIsReportedOnceAPayoutIsOverdue() {
    route.add(Outcome.GENUINE, Optional.of(now.plusSeconds(600)));
    run(10, 0);
    route.failsToRead = true;
    run(300, 0);
    assertTrue(alerts.active().stream().noneMatch(one -> one.kind() == AlertKind.RESERVE));
    run(600, 0);
    assertTrue(alert(AlertKind.RESERVE).detail().endsWith("could not be checked: timeout"));
  }

  @Test
  void anEmptyReserveNamesItsTopUp() {
    BigInteger coin = BigInteger.TEN.pow(18);
    route.topUp = Optional.of(new ReserveTopUp(HERE, FakeRoute.OTHER, coin, coin.shiftLeft(3)));
    route.add(Outcome.GENUINE, Optional.of(now));
    run(10, 0);
    assertTrue(alert(AlertKind.RESERVE).detail().contains("lacks 1 "));
    assertTrue(
        alert(AlertKind.RESERVE).remedy().endsWith(FakeRoute.OTHER.toHex() + " --reserve 2=8`"));

    route.topUp = Optional.empty();
    run(60, 0);
    assertAlerts();
  }

  @Test
  void aHandOverIsReportedUntilTheSuccessorIsListed() throws IOException {
    transfer(500);
    run(180, 0);
    route.successor = Optional.of(FakeRoute.PEER);
    run(10, 0);
    assertAlerts(AlertKind.CHANGE);
    restart();
    assertConfirmedAfter(Duration.ofDays(9));
    assertTrue(
        alert(AlertKind.CHANGE).remedy().contains("mallard route list " + FakeRoute.PEER.toHex()));

    WatchedRoute next = new FakeRoute(clock).watched();
    listed.add(
        new WatchedRoute(
            FakeRoute.PEER, next.destination(), next.source(), next.key(), next.watched()));
    run(10, 0);
    assertAlerts();
  }
}
