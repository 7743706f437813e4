package dev.mallard.testnet.scenarios.demo.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.demo.evidence.BundleCounts;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.FaultFreePhase;
import dev.mallard.testnet.scenarios.demo.evidence.NodeEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence.FaultWindow;
import dev.mallard.testnet.scenarios.demo.evidence.ValidatorChange;
import dev.mallard.testnet.scenarios.demo.message.ChainHistory.Result;
import dev.mallard.testnet.scenarios.demo.message.MessageOrder.Kind;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.epochs.EpochChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Each test damages the evidence of a correct run, in which entry 1 is executed and entry 2 fails.
 */
final class MessageChecksTest {
  private static final String ONE_OUTCOME = "exactly one outcome";
  private static final String ORDER = "order of sending";
  private static final String INTENDED = "undeliverable messages failed";
  private static final String CALLS = "recipients got";
  private static final String TOLD = "every sender learned";

  private final ChainHistory source = ChainHistory.empty();
  private final ChainHistory destination = ChainHistory.empty();
  private final List<MessageOrder> orders = new ArrayList<>();
  private final List<EpochChange> epochs = new ArrayList<>();
  private final List<String> failedChanges = new ArrayList<>();
  private final RoundClock clock = new RoundClock(0);
  private BundleCounts bundles = new BundleCounts(2, 2, 0);
  private boolean isNodeHealthy = true;

  @BeforeEach
  void recordACorrectRun() {
    deliver(Kind.ACCEPTED, Outcome.EXECUTED);
    deliver(Kind.REJECTED, Outcome.FAILED);
    for (long chain : List.of(1L, 2L)) {
      epochs.add(new EpochChange(chain, 2, 0, List.of("a node joined"), List.of()));
    }
  }

  private MessageOrder submit(Kind kind) {
    orders.add(new MessageOrder(orders.size(), new Route(0, 1), kind, Phase.FAULT_FREE));
    return orders.getLast();
  }

  /** Records a message that is sent in block 10, and settled in the other chain's block 50. */
  private void deliver(Kind kind, Outcome outcome) {
    Bytes payload = submit(kind).payload();
    Result result = new Result(orders.size(), outcome, 50);
    source.sent().add(new ChainHistory.Sent(result.index(), payload, 10));
    destination.accepted().add(result.index());
    destination.settled().add(result);
    if (outcome == Outcome.EXECUTED) {
      destination.calls().add(payload);
    }
    source.receipts().add(result);
    source.answers().add(result);
  }

  private List<MessageStream> streams() {
    return List.of(
        new MessageStream(new StreamId(new RsmId(1), new RsmId(2)), orders, source, destination),
        new MessageStream(
            new StreamId(new RsmId(2), new RsmId(1)), List.of(), destination, source));
  }

  private MessageReport report() {
    NodeEvidence node =
        new NodeEvidence("node", "", true, isNodeHealthy, "", true, isNodeHealthy, 1, 1);
    return MessageReport.of(
        streams(),
        clock,
        new ScriptEvidence(
            List.of(node),
            new FaultFreePhase(bundles),
            bundles,
            FaultWindow.NONE,
            new ValidatorChange(epochs, List.of(), failedChanges),
            List.of("node"),
            Map.of()));
  }

  private void assertFailing(String... names) {
    List<Check> failed = report().checks().stream().filter(check -> !check.held()).toList();
    assertEquals(names.length, failed.size(), failed::toString);
    for (int i = 0; i < names.length; i++) {
      assertTrue(failed.get(i).name().contains(names[i]), failed::toString);
    }
    assertEquals(names.length == 0, report().isHeld());
  }

  @Test
  void executionOutOfOrderPasses() {
    Collections.reverse(destination.settled());
    assertFailing();
    assertTrue(streams().getFirst().isDrained());
  }

  @Test
  void acceptanceOutOfOrderFails() {
    Collections.reverse(destination.accepted());
    assertFailing(ORDER);
  }

  @Test
  void aPendingSystemEntryFails() {
    source.sent().add(new ChainHistory.Sent(3, Bytes.of(1), 11));
    destination.accepted().add(3L);
    assertFailing(ONE_OUTCOME);
    assertFalse(streams().getFirst().isDrained());
  }

  @Test
  void aSecondOutcomeFails() {
    destination.settled().add(destination.settled().getLast());
    assertFailing(ONE_OUTCOME, TOLD);
  }

  @Test
  void anOutcomeWithoutAnEntryFails() {
    destination.settled().add(new Result(3, Outcome.EXECUTED, 50));
    assertFailing(ONE_OUTCOME);
  }

  @Test
  void aMessageInNoBlockFails() {
    submit(Kind.ACCEPTED);
    assertFailing(INTENDED, TOLD);
  }

  @Test
  void aRunWithoutMessagesFails() {
    orders.clear();
    assertFailing(INTENDED);
  }

  @Test
  void aDeliverableMessageMustNotFail() {
    deliver(Kind.ACCEPTED, Outcome.FAILED);
    assertFailing(INTENDED);
  }

  @Test
  void anOversizedMessageMustNotExecute() {
    deliver(Kind.OVERSIZED, Outcome.EXECUTED);
    assertFailing(INTENDED);
  }

  @Test
  void aRepeatedOrAlteredCallFails() {
    destination.calls().add(orders.getFirst().payload());
    assertFailing(CALLS);
    destination.calls().replaceAll(Bytes::not);
    assertFailing(CALLS);
  }

  @Test
  void aCallByAFailedMessageFails() {
    destination.calls().add(orders.getLast().payload());
    assertFailing(CALLS);
  }

  @Test
  void aMissingOrWrongAnswerFails() {
    source.answers().removeLast();
    assertFailing(TOLD);
    source.answers().add(new Result(2, Outcome.EXECUTED, 20));
    assertFailing(TOLD);
  }

  @Test
  void aRepeatedReceiptFails() {
    source.receipts().add(source.receipts().getFirst());
    assertFailing(TOLD);
  }

  @Test
  void aChainWithoutANewEpochFails() {
    epochs.removeLast();
    assertFailing("validators changed");
  }

  @Test
  void anUnfinishedValidatorChangeFails() {
    failedChanges.add("timed out");
    assertFailing("validators changed");
  }

  @Test
  void theChecksOfTheNodesApply() {
    bundles = new BundleCounts(2, 3, 1);
    isNodeHealthy = false;
    assertFailing("crossed exactly once", "caught up", "is ready");
  }

  @Test
  void latencyFromAlgorandEndsWhenTheBlockIsFirstSeen() {
    clock.onSample(new MessageUser.Heads(49, 47), 11);
    assertEquals(List.of(), report().latencies());
    clock.onSample(new MessageUser.Heads(51, 49), 12);
    clock.onSample(new MessageUser.Heads(51, 50), 13);
    assertEquals(List.of(new MessageReport.Latency("1-2", 1, 2, 2)), report().latencies());
    assertEquals(
        2, JsonMapper.shared().readTree(report().toJson()).at("/latencyRounds/0/p50").asInt());
    assertTrue(report().lines().contains("  messages    2 sent, 1 executed, 1 failed"));
  }

  @Test
  void latencyToAlgorandBeginsAtFinality() {
    RoundClock ofDestination = new RoundClock(1);
    ofDestination.onSample(new MessageUser.Heads(10, 8), 44);
    ofDestination.onSample(new MessageUser.Heads(12, 10), 47);
    assertEquals(Optional.of(3L), ofDestination.latency(streams().getFirst().traces().getFirst()));
  }
}
