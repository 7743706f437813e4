package dev.mallard.operations.flow.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.price.GasCosts;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the interleavings of two administrators who each run {@code connect --wait}, with changes
 * to the chains and faults between their steps.
 */
final class WaitingConnectionTest {
  /**
   * An upper bound on the prompts and transactions of one run of {@code connect}. The fake
   * administrator stops at each of them.
   */
  private static final int STOPS = 16;

  private static final BridgeAddress NEWCOMER = BridgeAddress.fromHex("0x" + "ee".repeat(20));

  private FakeChain a = new FakeChain(101);
  private FakeChain b = new FakeChain(102);
  private FakeAdministrator adminA = administer(a);
  private FakeAdministrator adminB = administer(b);

  @AfterEach
  void stop() {
    adminA.close();
    adminB.close();
  }

  @ParameterizedTest
  @CsvSource({"2, 2", "1, 1", "1, 2", "2, 1"})
  @Tag("system")
  void bothFinishWhateverTheirHeadStarts(int versionA, int versionB) throws IOException {
    for (int leadA = 0; leadA < STOPS / 2; leadA++) {
      for (int leadB = 0; leadB < STOPS / 2; leadB++) {
        for (int stride : List.of(1, STOPS)) {
          reset(versionA, versionB);
          adminA.advance(leadA);
          adminB.advance(leadB);
          assertBothFinish(stride);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 2", "1, 1", "1, 2", "2, 1"})
  @Tag("system")
  void aKillOrANewEpochOfTheSameValidatorsDoesNoHarm(int versionA, int versionB)
      throws IOException {
    for (int at = 0; at < STOPS; at++) {
      reset(versionA, versionB);
      alternate(at, 1);
      if (a.isAdmin) {
        adminA.close();
        adminA = administer(a);
      }
      assertBothFinish(1);

      reset(versionA, versionB);
      adminA.advance(STOPS);
      adminB.advance(at);
      a.beginEpoch();
      assertBothFinish(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"error", "race"})
  @Tag("system")
  void aRequestMayFailOrBeOvertaken(String fault) throws IOException {
    assertBothFinish(1);
    int total = adminA.requests;
    for (int request = 1; request <= total; request += 7) {
      reset(2, 2);
      int chosen = request;
      adminA.onRequest =
          () -> {
            if (adminA.requests == chosen) {
              if (fault.equals("error")) {
                throw new IOException("HTTP 503");
              }
              adminB.advance(STOPS);
            }
          };
      assertBothFinish(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"join", "swap", "stake"})
  @Tag("system")
  void noBatchBeginsAfterEitherListHasChanged(String change) {
    for (boolean isOwn : List.of(true, false)) {
      for (int lead : List.of(1, STOPS)) {
        for (int at = 0; at < STOPS; at++) {
          reset(2, 2);
          adminA.advance(lead);
          alternate(at, 1);
          if (a.isAdmin) {
            assertStopsAfter(change, isOwn ? a : b);
          }
        }
      }
    }
  }

  private void assertStopsAfter(String change, FakeChain chain) {
    if (change.equals("swap")) {
      chain.bonds.clear();
    }
    chain.bonds.merge(
        change.equals("stake") ? chain.id().asAddress() : NEWCOMER,
        BigInteger.ONE,
        BigInteger::add);
    if (chain.epoch > 0) {
      chain.beginEpoch();
    }
    List<String> before = List.copyOf(a.steps);
    alternate(STOPS, 1);
    assertEnds("the validators of chain " + chain.id() + " changed after they were shown");
    assertEquals(before, a.steps);
  }

  @Test
  void aSetThatWasReplacedBetweenTwoPollsIsNotRegistered() {
    adminA.advance(STOPS);
    b.bonds.put(NEWCOMER, BigInteger.TEN);
    adminB.advance(STOPS);
    b.bonds.remove(NEWCOMER);
    b.beginEpoch();
    adminA.advance(STOPS);
    assertEnds(NEWCOMER.toHex() + " has joined");
    assertEquals(Optional.empty(), a.held);

    adminA = administer(a);
    adminA.advance(1);
    assertEquals(1, adminA.count(NEWCOMER.toHex()), "a new run shows the stream's first set");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void neverWaitsForTheFirstCandidate(boolean isOwn) {
    (isOwn ? a : b).bonds.clear();
    adminA.advance(1);
    assertEnds("has no validators yet");
    assertEquals(List.of(), a.steps);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOtherAdministratorMustLeaveOutTheSameKeys(boolean agrees) throws IOException {
    b.bonds.put(NEWCOMER, BigInteger.TEN);
    adminA.terms = FakeTerms.of(Optional.of(BigDecimal.ONE), Set.of(NEWCOMER), true);
    if (agrees) {
      adminB.terms = adminA.terms;
      assertBothFinish(1);
    } else {
      alternate(STOPS, 1);
      assertEnds(NEWCOMER.toHex() + " has joined");
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {10, 200, 201})
  void thePriceFollowsTheCostUpToTwiceItsFirstValue(long later) throws IOException {
    a.costs = new GasCosts(BigInteger.valueOf(100), BigInteger.ZERO, 1);
    adminA.advance(STOPS);
    a.costs = new GasCosts(BigInteger.valueOf(later), BigInteger.ZERO, 1);
    if (later <= 200) {
      assertBothFinish(1);
      assertEquals(Optional.of(BigInteger.valueOf(later)), a.price);
      assertEquals(a.price, b.price);
    } else {
      alternate(STOPS, 1);
      assertEnds("gas prices have risen");
      assertEquals(Optional.empty(), a.price);
    }
  }

  @Test
  void theTimeoutBoundsAQuietWaitForFinality() {
    b.isFinal = false;
    alternate(STOPS, 1);
    adminA.advance(1_000);
    assertEnds("timed out after 7200 s while waiting for chain 102 to finalize the opening");
    assertEquals(Instant.ofEpochSecond(7_200), adminA.now);
    assertTrue(adminA.count("Waiting") < 15, adminA.lines::toString);
    assertEquals(List.of("begin", "open"), a.steps);
  }

  @Test
  void anOutageIsWaitedOutOnlyAfterTheReview() throws IOException {
    FakeAdministrator.Hook outage =
        () -> {
          throw new IOException("no\nroute");
        };
    adminA.onRequest = outage;
    adminA.advance(5);
    assertEnds("route");

    reset(2, 2);
    adminA.advance(1);
    adminA.onRequest = outage;
    adminA.advance(40);
    adminA.onRequest = () -> {};
    assertBothFinish(1);
    assertEquals(10, adminA.count("Retrying after an error: no?route"), "once a minute");
  }

  @Test
  void aRetryDoesNotDropAPlannedRateLimit() throws IOException {
    for (int turn = 0; turn < STOPS && a.held.isEmpty(); turn++) {
      alternate(1, 1);
    }
    // This is the state after a batch that failed between a token's registration and its limit.
    Unrecorded.run(a.tokens.allowDeposits(BridgeAddress.ZERO, b.id(), "allow").call().asAdmin());
    a.tokens.hasLogs = false;
    int next = adminA.requests + 1;
    adminA.onRequest =
        () -> {
          if (adminA.requests == next) {
            throw new IOException("HTTP 503");
          }
        };
    alternate(2 * STOPS, 1);
    assertEquals(2, a.tokens.limits.size());
    assertFalse(a.isAdmin);
  }

  @Test
  void aWaitForALimitThatTheOtherAdministratorNeverSetsIsExplained() throws IOException {
    assertBothFinish(1);
    a.isAdmin = true;
    b.tokens.limits.clear();
    adminA = administer(a);
    adminA.advance(3);
    assertEquals(1, adminA.count("compare your chain files"), adminA.lines::toString);

    adminA.now = Instant.ofEpochSecond(7_200);
    adminA.advance(1);
    assertEnds("timed out");
    assertTrue(a.isAdmin);
  }

  @Test
  void theChainsAreComparedAgainAfterAPrompt() {
    adminA.advance(1);
    b.tokens.peer = Optional.of(NEWCOMER);
    adminA.advance(1);
    assertEnds("as the TokenBridge of chain 101");
    assertEquals(List.of(), a.steps);
  }

  @Test
  void aDeclinedPlanEndsTheRun() {
    adminA.approves = false;
    adminA.advance(2);
    assertEnds("REFUSED");
  }

  private void assertEnds(String text) {
    assertTrue(adminA.end.contains(text), () -> adminA.end + adminA.lines);
  }

  private void assertBothFinish(int stride) throws IOException {
    alternate(4 * STOPS, stride);
    for (FakeAdministrator admin : List.of(adminA, adminB)) {
      assertEquals("DONE", admin.end, admin.lines::toString);
      assertEquals(1, admin.count("The chains are connected"));
      assertEquals(2, admin.count("Registered validators on chain"));
    }
    assertTrue(SetVerdict.areBothValid(a.view(), b.view()));
    assertFalse(a.isAdmin || b.isAdmin);
  }

  private void alternate(int turns, int stride) {
    for (int turn = 0; turn < turns; turn++) {
      for (FakeAdministrator admin : List.of(adminA, adminB)) {
        admin.advance(stride);
        if (!a.isAdmin || !b.isAdmin) {
          assertEquals(
              4, a.tokens.limits.size() + b.tokens.limits.size(), "a hand-over comes last");
        }
      }
    }
  }

  private void reset(int versionA, int versionB) {
    stop();
    a = new FakeChain(101);
    b = new FakeChain(102);
    a.hasOpening = versionA == 2;
    b.hasOpening = versionB == 2;
    adminA = administer(a);
    adminB = administer(b);
  }

  private FakeAdministrator administer(FakeChain chain) {
    return new FakeAdministrator(chain, List.of(a, b));
  }
}
