package dev.mallard.node.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Funds;
import dev.mallard.chain.SendingProblem;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.PeerSide;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a stream's health check fails and gives the reason when a message waits too long, and
 * that it passes while the stream is merely idle.
 */
class LinkHealthTest {
  private static final Wait AWAITED = Wait.of(Wait.Kind.EXECUTION, "who is awaited");
  private static final Optional<SendingProblem> NO_PROBLEM = Optional.empty();
  private static final long SECOND = 1_000;

  private final ChainStatus chainStatus = ChainStatusTest.status(60, true);
  private long executedRemotely;
  private final Clock clock = new Clock();

  /**
   * The times at which messages reached their stages, as the message index would store them. Each
   * key is a stage and a message's index. The node starts at time 0.
   */
  private final Map<String, Long> stored = new HashMap<>();

  private final List<Long> unanswered = new ArrayList<>();

  private final StreamAges ages =
      new StreamAges(
          Blocks.STREAM,
          (_, index, stage) ->
              Stream.ofNullable(stored.get(stage + " " + index))
                  .mapToLong(Long::longValue)
                  .findAny(),
          (_, index) -> unanswered.contains(index),
          clock);
  private final LinkHealth health = new LinkHealth(chainStatus, () -> executedRemotely, ages, 60);

  static SourceStatus source(long count, long built, long certified, long quacked) {
    return new SourceStatus(
        Blocks.STREAM, 9, count, built, certified, quacked, 0, 64, true, 0, 0, AWAITED, "", false);
  }

  private static DestinationStatus destination(long announced, long held, long executed) {
    return destination(announced, held, executed, "");
  }

  private static DestinationStatus destination(
      long announced, long held, long executed, String submissionError) {
    return new DestinationStatus(
        Blocks.STREAM, announced, held, executed, 0, 0, 0, 0, 0, submissionError, AWAITED, "");
  }

  private static void assertUnhealthy(NodeStatus.Health check, String detail, String remedy) {
    assertFalse(check.ok(), check.detail());
    assertTrue(check.detail().contains(detail), check.detail());
    assertTrue(check.remedy().contains(remedy), check.remedy());
  }

  @Test
  @Tag("EPOCH-9")
  void acksOfBundlesThatWereNeverSentShowAForgeryUnlessTheNodeIsBehind() {
    for (long second : new long[] {0, 100}) {
      assertTrue(
          health
              .forgedOutgoing(source(3, 3, 9, 9), false, waited -> true, second * SECOND)
              .isEmpty());
    }
    assertTrue(
        health.forgedOutgoing(source(3, 3, 9, 9), true, waited -> true, 101 * SECOND).isEmpty());
    assertUnhealthy(
        health.forgedOutgoing(source(5, 5, 9, 9), true, waited -> true, 162 * SECOND).orElseThrow(),
        "acknowledge bundle 9, and the last one sent is 5",
        "keep its data folder");
    assertTrue(
        health.forgedOutgoing(source(9, 9, 9, 9), true, waited -> true, 163 * SECOND).isEmpty());
  }

  @Test
  @Tag("EPOCH-9")
  void anInboxThatContradictsTheStreamShowsAForgery() {
    assertTrue(LinkHealth.forgedIncoming(Blocks.STREAM, "").isEmpty());
    assertUnhealthy(
        LinkHealth.forgedIncoming(Blocks.STREAM, "why").orElseThrow(),
        "entries that the source did not send",
        "runbook");
  }

  @Test
  void anIdleStreamStaysHealthy() {
    chainStatus.onReported(Blocks.STREAM, 7);
    for (long hour = 0; hour < 100; hour++) {
      assertTrue(health.source(source(7, 3, 3, 3), hour * 3600 * SECOND).ok());
      assertTrue(health.destination(destination(3, 3, 3), NO_PROBLEM, hour * 3600 * SECOND).ok());
    }
  }

  @Test
  void continuousTrafficIsHealthyWhileNoMessageWaitsTooLong() {
    for (long second = 0; second < 10_000; second++) {
      chainStatus.onReported(Blocks.STREAM, second * 5 - 200);
      assertTrue(
          health.source(source(second * 5, second, second, second - 50), second * SECOND).ok());
      assertTrue(
          health
              .destination(
                  destination(second, second - 20, second - 50), NO_PROBLEM, second * SECOND)
              .ok());
    }
  }

  @Test
  void aPersistentBacklogIsReportedWithoutFlapping() {
    boolean isReported = false;
    for (long second = 0; second < 10_000; second++) {
      boolean isOk =
          health
              .destination(
                  destination(second, second, Math.max(0, second - 100)),
                  NO_PROBLEM,
                  second * SECOND)
              .ok();
      assertFalse(isReported && isOk, "it flaps at " + second);
      isReported |= !isOk;
    }
    assertTrue(isReported);
  }

  @Test
  void theSourceCheckNamesTheAwaitedReplicas() {
    health.source(source(7, 3, 2, 2), 0);
    assertUnhealthy(
        health.source(source(7, 3, 2, 2), 61 * SECOND),
        "1m1s: who is awaited",
        "nodes of this chain");
    assertUnhealthy(
        health.source(source(7, 3, 3, 2), 62 * SECOND), "who is awaited", "do not acknowledge");
    assertUnhealthy(
        health.source(source(7, 3, 3, 3), 63 * SECOND), "no receipt", "ask an operator");
    executedRemotely = 7;
    assertUnhealthy(
        health.source(source(7, 3, 3, 3), 63 * SECOND),
        "has executed the messages up to 7",
        "quorum");
    chainStatus.onReported(Blocks.STREAM, 7);
    assertTrue(health.source(source(7, 3, 3, 3), 64 * SECOND).ok());
  }

  @Test
  void aMissingReceiptIsNoFaultWhileEventsAreUnread() {
    EventLag events = chainStatus.events(Blocks.STREAM);
    SourceStatus quacked = source(7, 3, 3, 3);
    for (long second = 0; second < 100; second++) {
      events.onBacklog(500, second * SECOND);
      assertTrue(health.source(quacked, second * SECOND).ok());
    }
    assertTrue(notice(events, 100).contains("500 blocks"));
    assertEquals(0, health.wait(quacked, 100 * SECOND).oldestMillis());

    events.onBacklog(0, 100 * SECOND);
    events.onUnavailable("refused", 100 * SECOND);
    assertEquals("", notice(events, 100));
    assertUnhealthy(health.source(quacked, 100 * SECOND), "no receipt", "ask an operator");

    events.onUnavailable("refused", 105 * SECOND);
    events.onUnavailable("refused", 110 * SECOND);
    assertEquals("refused", notice(events, 110));
    assertTrue(health.source(quacked, 110 * SECOND).ok());
  }

  private static String notice(EventLag events, long second) {
    return events
        .notice(Blocks.STREAM.reverse(), "chain.rpc-urls", second * SECOND)
        .map(NodeStatus.Health::detail)
        .orElse("");
  }

  @Test
  @Tag("FLOW-1")
  void inABacklogTheSourceCheckAttributesMissingCertificatesToTheDestination() {
    long quacked = 5;
    long certified = quacked + FlowLimits.BACKLOG_BUNDLES;
    SourceStatus backlog = source(100, 100, certified + 1, quacked);
    assertTrue(health.source(backlog, 0).ok());
    assertUnhealthy(health.source(backlog, 61 * SECOND), "who is awaited", "do not acknowledge");
    assertUnhealthy(
        health.source(source(100, 100, certified, quacked), 61 * SECOND),
        "who is awaited",
        "nodes of this chain");
  }

  @Test
  void theDestinationCheckNamesTheAwaitedReplicas() {
    health.destination(destination(3, 3, 2), NO_PROBLEM, 0);
    assertTrue(health.destination(destination(3, 3, 2), NO_PROBLEM, 60 * SECOND).ok());
    assertUnhealthy(
        health.destination(destination(3, 3, 2), NO_PROBLEM, 61 * SECOND),
        "who is awaited",
        "accounts that pay");
    assertUnhealthy(
        health.destination(destination(3, 2, 2), NO_PROBLEM, 61 * SECOND),
        "who is awaited",
        "/v1/peers");
    assertTrue(health.destination(destination(3, 3, 3), NO_PROBLEM, 62 * SECOND).ok());
  }

  @Test
  @Tag("AVM-3")
  void aStreamThatWaitsBehindPendingEntriesNamesThem() {
    health.destination(withPendingEntries(9), NO_PROBLEM, 0);
    for (long held : new long[] {9, 5}) {
      assertUnhealthy(
          health.destination(withPendingEntries(held), NO_PROBLEM, 61 * SECOND),
          "who is awaited",
          "pending entries after bundle 2");
    }
    String remedy = health.destination(destination(9, 9, 5), NO_PROBLEM, 61 * SECOND).remedy();
    assertTrue(remedy.startsWith("fix the reported error"), remedy);
  }

  /**
   * Returns the status of a stream with nine bundles, of which the Inbox has accepted five and
   * executed two.
   */
  private static DestinationStatus withPendingEntries(long held) {
    return new DestinationStatus(Blocks.STREAM, 9, held, 2, 2, 20, 0, 0, 0, "", AWAITED, "", 5, 50);
  }

  @Test
  void aNodeWhoseRpcRejectsTransactionsIsUnhealthyThoughOthersDeliver() {
    assertUnhealthy(
        health.destination(destination(3, 3, 3, "method not allowed"), NO_PROBLEM, 0),
        "method not allowed",
        "chain.rpc-urls");
  }

  @Test
  void aStreamGivesTheRemedyOfTheConnectorsDiagnosis() {
    var sending = Optional.of(new SendingProblem("the base fee is too high", "raise fee-wei-max"));
    for (long millis : new long[] {0, 61 * SECOND}) {
      NodeStatus.Health check =
          health.destination(destination(3, 3, 2, "refused"), sending, millis);
      assertEquals("raise fee-wei-max", check.remedy(), check.code());
    }
  }

  private NodeStatus.Health fundsHealth(long balance) {
    chainStatus.onFunds(
        new Funds(BridgeAddress.ZERO, 1, BigInteger.valueOf(balance), BigInteger.TEN));
    return chainStatus.fundsHealth(String::valueOf).orElseThrow();
  }

  @Test
  void aLowBalanceIsReportedEarlyAndUntilItIsToppedUp() {
    assertTrue(chainStatus.fundsHealth(String::valueOf).isEmpty());
    assertTrue(fundsHealth(20).ok());
    assertUnhealthy(fundsHealth(19), "enough for 1 of the largest", "to " + BridgeAddress.ZERO);
    assertFalse(fundsHealth(21).ok(), "a small recovery must not clear the failure");
    assertTrue(fundsHealth(80).ok());
    assertEquals("", fundsHealth(80).remedy());
  }

  @Test
  void aNodeThatServesMoreChainsNeedsAHigherBalance() {
    Funds funds = new Funds(BridgeAddress.ZERO, 3, BigInteger.valueOf(59), BigInteger.TEN);
    chainStatus.onFunds(funds);
    assertUnhealthy(
        chainStatus.fundsHealth(String::valueOf).orElseThrow(),
        "enough for 5 of the largest",
        "send");
    chainStatus.onFunds(new Funds(BridgeAddress.ZERO, 3, BigInteger.valueOf(240), BigInteger.TEN));
    assertTrue(chainStatus.fundsHealth(String::valueOf).orElseThrow().ok());
  }

  @Test
  void theOldestWaitIsReportedBeforeItExceedsTheLimit() {
    assertEquals(0, health.wait(source(7, 3, 3, 2), 0).oldestMillis());
    assertEquals(4 * SECOND, health.wait(source(7, 3, 3, 2), 4 * SECOND).oldestMillis());
    chainStatus.onReported(Blocks.STREAM, 7);
    assertEquals(0, health.wait(source(7, 3, 3, 3), 5 * SECOND).oldestMillis());
  }

  @Test
  void quietTimeIsMeasuredFromTheLastExecution() {
    assertTrue(health.wait(executed(0), 0).quietMillis().isEmpty(), "the Inbox is unread");
    ages.onInbox(5);
    assertTrue(health.wait(executed(5), 0).quietMillis().isEmpty(), "none was seen");
    clock.millis = 20 * SECOND;
    ages.onInbox(6);
    clock.millis = 100 * SECOND;
    ages.onInbox(6);
    assertEquals(80 * SECOND, health.wait(executed(6), 0).quietMillis().orElseThrow());
    ages.onInbox(7);
    assertEquals(0, health.wait(executed(7), 0).quietMillis().orElseThrow());
  }

  @Test
  void agesFromBeforeARestartAreReportedButFailNoCheck() {
    stored.put("SENT 5", -3_600 * SECOND);
    stored.put("SENT 6", 3 * SECOND);
    stored.put("HELD 9", -600 * SECOND);
    stored.put("EXECUTED 8", -7_200 * SECOND);
    SourceStatus sending = source(7, 3, 3, 3);
    DestinationStatus arriving =
        new DestinationStatus(Blocks.STREAM.reverse(), 4, 4, 3, 3, 8, 0, 0, 0, "", AWAITED, "");
    chainStatus.onReported(Blocks.STREAM, 4);
    ages.onInbox(8);
    ages.poll(7, 4, /* hasIncoming= */ true);
    assertTrue(health.source(sending, 0).ok() && health.destination(arriving, NO_PROBLEM, 0).ok());

    clock.millis = 10 * SECOND;
    assertEquals(3_610 * SECOND, health.wait(sending, clock.millis).oldestMillis());
    assertEquals(610 * SECOND, health.wait(arriving, clock.millis).oldestMillis());
    assertEquals(7_210 * SECOND, health.wait(arriving, clock.millis).quietMillis().orElseThrow());
    assertTrue(health.source(sending, clock.millis).ok());
    clock.millis = 61 * SECOND;
    assertUnhealthy(health.source(sending, clock.millis), "waited for 1h1m1s", "ask an operator");

    chainStatus.onReported(Blocks.STREAM, 5);
    assertEquals(61 * SECOND, health.wait(sending, clock.millis).oldestMillis());
    ages.poll(7, 5, /* hasIncoming= */ false);
    assertEquals(61 * SECOND, health.wait(sending, clock.millis).oldestMillis());
  }

  @Test
  void aMessageWithAStoredReceiptHasNoAgeAfterARestart() {
    for (int index = 1; index <= 4; index++) {
      stored.put("SENT " + index, (index - 10) * 60L * SECOND);
    }
    stored.put("RECEIPT 3", -60 * SECOND);
    SourceStatus sending = source(4, 4, 4, 4);
    assertEquals(0, health.wait(sending, 0).oldestMillis());
    ages.poll(4, 0, /* hasIncoming= */ false);

    clock.millis = SECOND;
    assertEquals(361 * SECOND, health.wait(sending, clock.millis).oldestMillis());
  }

  @Test
  void theAgeSkipsEntriesWithoutReceiptsAndFollowsABackfill() {
    for (int index = 1; index <= 5; index++) {
      stored.put("SENT " + index, (index - 10) * 60L * SECOND);
    }
    unanswered.addAll(List.of(3L, 4L));
    SourceStatus sending = source(5, 5, 5, 5);
    assertEquals(0, health.wait(sending, 0).oldestMillis());
    clock.millis = SECOND;
    ages.poll(5, 0, /* hasIncoming= */ false);
    assertEquals(541 * SECOND, health.wait(sending, clock.millis).oldestMillis());

    clock.millis = 61 * SECOND;
    ages.poll(5_000, 0, /* hasIncoming= */ false);
    assertEquals(601 * SECOND, health.wait(sending, clock.millis).oldestMillis());

    stored.put("RECEIPT 2", -60 * SECOND);
    clock.millis = 121 * SECOND;
    ages.poll(5_000, 0, /* hasIncoming= */ false);
    assertEquals(421 * SECOND, health.wait(sending, clock.millis).oldestMillis());
  }

  private static final class Clock implements NodeClock {
    long millis;

    @Override
    public long nowMillis() {
      return millis;
    }

    @Override
    public long wallMillis() {
      return millis;
    }
  }

  private static DestinationStatus executed(long messages) {
    return new DestinationStatus(Blocks.STREAM, 0, 0, 0, 0, messages, 0, 0, 0, "", Wait.NONE, "");
  }

  @Test
  void remediesForALedgerNameItsOwnKey() {
    ChainStatus ledger =
        new ChainStatus(
            new ChainMonitor.Settings(BridgeAddress.ZERO, 1_000, 30, 60, 72, ChainTraits.LEDGER),
            () -> true,
            List::of,
            RestoreDiagnosis.NONE);
    LinkHealth link = new LinkHealth(ledger, () -> 0, ages, 60);
    DestinationStatus full = destination(2, 2, 1, "the copy is full");
    ledger.onUnavailable("connection refused", 0);
    for (NodeStatus.Health check :
        List.of(
            ledger.health(0),
            link.destination(full, NO_PROBLEM, 0),
            link.destination(full, NO_PROBLEM, 100 * SECOND))) {
      assertTrue(check.remedy().contains("chain.ledger"), check.remedy());
      assertFalse(check.remedy().matches("(?i).*(rpc|accounts).*"), check.remedy());
    }
  }

  @Test
  void aStreamWithoutAQuorumIsNotCalledRunning() {
    NodeStatus.Health idle = health.source(source(0, 0, 0, 0), 0);
    NodeStatus.Health blocked = PeerSide.withQuorum(idle, connected(Blocks.STREAM.source(), 2));
    assertEquals("stream-no-quorum", blocked.code());
    assertTrue(blocked.ok() && blocked.isNotice());
    assertEquals(idle, PeerSide.withQuorum(idle, connected(Blocks.STREAM.source(), 3)));
    assertEquals(idle, PeerSide.withQuorum(idle, connected(Blocks.STREAM.destination(), 2)));
    assertTrue(PeerSide.withQuorum(idle, connected(Blocks.STREAM.destination(), 1)).isNotice());
  }

  /** Returns a chain of four equal validators, of which {@code count} are connected. */
  private static List<PeerSide> connected(RsmId chain, int count) {
    return List.of(new PeerSide(chain, false, 4, count, Stake.of(4), Stake.of(count), Stake.of(3)));
  }
}
