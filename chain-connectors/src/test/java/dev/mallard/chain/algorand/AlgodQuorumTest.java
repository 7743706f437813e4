package dev.mallard.chain.algorand;

import static dev.mallard.chain.algorand.RemoteStream.INCOMING;
import static dev.mallard.chain.algorand.RemoteStream.OUTGOING;
import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.EndpointStatus.State;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.Fence;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.read.AlgodPool;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.chain.algorand.internal.read.HeadWatcher;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a connector that needs two of three algods. The preferred one is usually the faulty one.
 */
@Tag("OUT-5")
final class AlgodQuorumTest {
  private static final long DEPLOYMENT = 2;

  @AutoClose private StubAlgod first;
  @AutoClose private StubAlgod second;
  @AutoClose private StubAlgod third;
  @AutoClose private AlgorandConnector connector;
  private Views views;
  private volatile Instant now = Instant.EPOCH;

  /** A value on which a node signs or discards. */
  enum Fact {
    INBOX_COUNT(20),
    FIRST_EPOCH(1),
    SET_EXPIRY(StubAlgod.TABLE_END);

    private final long genuine;

    Fact(long genuine) {
      this.genuine = genuine;
    }

    long read(AlgorandConnector chain) throws IOException {
      return switch (this) {
        case INBOX_COUNT -> new Views(chain).accepted().count();
        case FIRST_EPOCH -> chain.firstEpoch(OUTGOING).number();
        case SET_EXPIRY ->
            chain
                .validators()
                .orElseThrow()
                .trustedUntil(Epoch.FIRST)
                .orElseThrow()
                .getEpochSecond();
      };
    }
  }

  @BeforeEach
  void start() throws IOException {
    first = new StubAlgod();
    second = new StubAlgod();
    third = new StubAlgod();
    connector = open(2);
    views = new Views(connector);
  }

  @ParameterizedTest
  @EnumSource
  void forgedStateIsOutvoted(Fact fact) throws IOException {
    first.forgesBoxes = true;
    try (AlgorandConnector trusting = open(1)) {
      assertNotEquals(fact.genuine, fact.read(trusting));
    }
    assertEquals(fact.genuine, fact.read(connector));
    assertStates(State.INCONSISTENT, State.HEALTHY, State.HEALTHY);
    assertTrue(connector.endpoints().get(1).isInUse());
  }

  @ParameterizedTest
  @EnumSource
  void aHiddenBoxIsOutvoted(Fact fact) throws IOException {
    first.hidesBoxes = true;
    assertEquals(fact.genuine, fact.read(connector));
  }

  @ParameterizedTest
  @EnumSource
  void aTieGivesNoResultAndBlamesNeither(Fact fact) throws IOException {
    first.forgesBoxes = true;
    third.isDown = true;
    assertUnconfirmed(() -> fact.read(connector), "differs from another endpoint");
    assertStates(State.HEALTHY, State.HEALTHY, State.FAILING);
    third.isDown = false;
    assertEquals(fact.genuine, fact.read(connector));
  }

  @Test
  void aMissingConnectionNeedsAQuorum() throws IOException {
    first.hidesBoxes = true;
    assertEquals(20, connector.inbox(INCOMING, genuine(20)).count());
    second.hidesBoxes = true;
    connector.dropCaches();
    assertEquals(
        FailureKind.NOT_CONNECTED,
        FailureKind.of(
            assertThrows(
                ChainUnavailableException.class, () -> connector.inbox(INCOMING, genuine(20)))));
  }

  @Test
  void forgedBlocksAreOutvoted() throws IOException {
    first.firstForgedBlock = 1;
    try (AlgorandConnector trusting = open(1);
        AlgorandConnector other = open(2)) {
      assertNotEquals(genuine(20), new Views(trusting).head().ref());
      assertEquals(genuine(DEPLOYMENT), other.start(OUTGOING).block());
    }
    assertEquals(genuine(20), views.head().ref());
    assertStates(State.INCONSISTENT, State.HEALTHY, State.HEALTHY);
  }

  @Test
  void anUnconfirmedBlockIsNotCached() throws IOException {
    BlockReader blocks = new BlockReader(pool(), options().apps());
    assertEquals(genuine(20), blocks.latest().ref());
    first.firstForgedBlock = 21;
    third.isDown = true;
    setRounds(21, 21, 21);
    assertUnconfirmed(blocks::latest, "differs");
    assertUnconfirmed(() -> blocks.get(21), "a block");
  }

  @Test
  void algodsAtDifferentRoundsAgreeOnTheHighestCommonOne() throws IOException {
    setRounds(23, 20, 21);
    assertEquals(21, views.accepted().count());
    assertStates(State.HEALTHY, State.HEALTHY, State.HEALTHY);
    third.isDown = true;
    assertUnconfirmed(views::head, "it is at round 20");
  }

  @Test
  void anAlgodThatRunsAheadCannotStopTheOthers() throws IOException {
    first.firstForgedBlock = 21;
    setRounds(22, 21, 20);
    assertEquals(genuine(20), views.head().ref());
    first.claimedRound = Long.MAX_VALUE;
    setRounds(22, 24, 23);
    assertEquals(genuine(23), views.head().ref());
  }

  @Test
  void aStalledAlgodIsReportedAndDelaysNothing() throws IOException {
    setRounds(20, 30, 30);
    assertEquals(30, views.round());
    assertEquals(30, views.accepted().count());
    assertStates(State.BEHIND, State.HEALTHY, State.HEALTHY);
  }

  @Test
  void theLeadingAlgodIsNotBlamedForTheLagOfOthers() {
    setRounds(30, 20, 10);
    assertUnconfirmed(() -> connector.firstEpoch(OUTGOING), "no longer has the state of round 20");
    assertEquals(State.HEALTHY, connector.endpoints().getFirst().state());
  }

  @Test
  void aFaultyAlgodIsSkippedAndLaterUsedAgain() throws IOException {
    first.isDown = true;
    assertEquals(20, views.round());
    first.isDown = false;
    first.requests.set(0);
    assertEquals(20, views.accepted().count());
    assertEquals(0, first.requests.get());
    now = now.plusSeconds(31);
    waitFor(
        "the preferred algod",
        () -> views.round() == 20 && connector.endpoints().getFirst().isInUse());
  }

  @Test
  void anOldBlockThatOneAlgodKeepsCountsAsPruned() throws IOException {
    second.oldestBlock = 10;
    assertEquals(genuine(DEPLOYMENT), connector.start(OUTGOING).block());
    third.oldestBlock = 10;
    assertEquals(Hash32.ZERO, connector.start(OUTGOING).block().hash());
  }

  @Test
  void anAnnouncedRoundWaitsForASecondAlgod() throws IOException {
    AlgodPool pool = pool();
    BlockReader blocks = new BlockReader(pool, options().apps());
    try (HeadWatcher watcher = new HeadWatcher(pool, blocks, Duration.ofSeconds(1), () -> {})) {
      first.round = 21;
      assertEquals(20, watcher.roundAfter(20));
      assertTrue(blocks.awaitsQuorum(21));
      second.afterStatus = () -> second.round = 21;
      assertEquals(21, watcher.roundAfter(20));
      assertFalse(blocks.awaitsQuorum(21));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v2/status", "/v2/blocks", "/v2/applications"})
  void aSlowAlgodIsOvertaken(String route) throws IOException {
    CompletableFuture<Void> release = new CompletableFuture<>();
    first.beforeRequest =
        path -> {
          if (path.startsWith(route)) {
            release.join();
          }
        };
    try {
      assertEquals(20, views.accepted().count());
      String problem = connector.endpoints().getFirst().detail();
      assertTrue(problem.contains("later than the other algods"), problem);
    } finally {
      release.complete(null);
    }
  }

  @Test
  void oneMissingBlockDuringAnOutageIsNoAbsence() throws IOException {
    first.oldestBlock = 10;
    second.isDown = true;
    assertUnconfirmed(() -> new BlockReader(pool(), options().apps()).get(5), "confirm a block");
    assertEquals(Hash32.ZERO, connector.start(OUTGOING).block().hash());
  }

  @Test
  void aForgedEntryIsNeverRead() throws IOException {
    first.payload = Bytes.of(6, 6);
    try (AlgorandConnector trusting = open(1)) {
      assertEquals(List.of(first.entry()), new Views(trusting).readAll().entries());
    }
    third.isDown = true;
    assertUnconfirmed(views::readAll, "differs");
    third.isDown = false;
    assertEquals(List.of(third.entry()), views.readAll().entries());
    assertStates(State.INCONSISTENT, State.HEALTHY, State.HEALTHY);
  }

  @Test
  void anEntryThatIsForgedOnlyInItsBlockIsOutvoted() throws IOException {
    first.beforeRequest =
        path ->
            first.payload =
                path.equals("/v2/blocks/" + StubAlgod.ENTRY_ROUND) ? Bytes.of(6, 6) : third.payload;
    assertEquals(List.of(third.entry()), views.readAll().entries());
    assertStates(State.INCONSISTENT, State.HEALTHY, State.HEALTHY);
  }

  @Test
  void aResponseThatBreaksADecoderCostsOneVote() throws IOException {
    AlgodPool pool = pool();
    String preferred = pool.endpoints().getFirst().url();
    long round =
        pool.state(algod -> {
          if (algod.name().equals(preferred)) {
            throw new ArithmeticException("an injected error");
          }
          return algod.stateRound();
        });
    assertEquals(20, round);
    assertEquals(State.INCONSISTENT, pool.endpoints().getFirst().state());
  }

  @Test
  void aResponseThatBreaksThePlannerCostsOneVote() throws IOException {
    AlgodPool pool = pool();
    String preferred = pool.endpoints().getFirst().url();
    Plan agreed = new Plan.Failed("refused by the others");
    assertEquals(
        agreed,
        pool.plan(algod -> {
          if (algod.name().equals(preferred)) {
            throw new ArithmeticException("an injected error");
          }
          return agreed;
        }));
    assertEquals(State.INCONSISTENT, pool.endpoints().getFirst().state());
  }

  @Test
  void theWatchdogSeesTheRequestsAndCanAbandonThem() throws IOException {
    Fence fence = new Fence();
    assertEquals(genuine(20), fence.run(views::head).ref());
    assertTrue(fence.requests() > 0);
    first.afterStatus = fence::close;
    assertThrows(Fence.ClosedError.class, () -> fence.run(views::head));
  }

  @Test
  void theQuorumIsBoundedAndReported() {
    assertEquals(2, connector.endpointQuorum());
    assertThrows(IllegalArgumentException.class, () -> open(0));
    assertThrows(IllegalArgumentException.class, () -> open(4));
  }

  private AlgorandOptions options() {
    return new AlgorandOptions(
        List.of(first.url(), second.url(), third.url()),
        "",
        StubAlgod.GENESIS,
        StubAlgod.OUTBOX,
        StubAlgod.INBOX,
        StubAlgod.REGISTRY,
        DEPLOYMENT);
  }

  private AlgorandConnector open(int quorum) {
    return Deployment.open(options(), quorum, () -> now);
  }

  private AlgodPool pool() {
    return new AlgodPool(TestBridge.CHAIN, StubAlgod.GENESIS, options().algods(), 2, () -> now);
  }

  private BlockRef genuine(long round) {
    return new BlockRef(round, Hash32.of(third.hash(round).toArray()));
  }

  private void setRounds(long ofFirst, long ofSecond, long ofThird) {
    first.round = ofFirst;
    second.round = ofSecond;
    third.round = ofThird;
  }

  private void assertStates(State... expected) {
    assertEquals(
        List.of(expected), connector.endpoints().stream().map(EndpointStatus::state).toList());
  }

  private static void assertUnconfirmed(Executable read, String reason) {
    String problem = assertThrows(ChainUnavailableException.class, read).getMessage();
    assertTrue(problem.contains("rpc-quorum = 2") && problem.contains(reason), problem);
  }
}
