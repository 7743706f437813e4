package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the requests that a busy block costs, and the cache behind them under reorgs and faults.
 */
@Tag("OUT-2")
final class RecentBlocksTest extends PolledConnectorFixture {
  @ParameterizedTest
  @CsvSource({"true, 2", "false, 3"})
  void aBusyBlocksEntriesAreFetchedOnce(boolean hasNotifications, int requests) throws Exception {
    isNotified = hasNotifications;
    connect(1, ChainProfile.NONE);
    for (int block = 1; block <= 5; block++) {
      long before = proxy.requests();
      mineBusy(150);
      assertEquals(
          150,
          chain.unfinal(heads.latest().ref().number(), heads.latest()).getFirst().entries().size());
      assertEquals(2, events(heads.latest()).size());
      if (block > 2) {
        assertEquals(block - 2, confirm().count());
        assertEquals(2, events(heads.finalized()).size());
        assertEquals(150, readAll().size());
      }
      // The cursor lags at first, so the first read of block 3 also requests the state.
      // Finality adds the tag's second request, the delivery check, the events twice, their header,
      // and the Outbox's headers.
      assertEquals(
          requests + (block == 3 ? 7 : block > 3 ? 6 : 0),
          proxy.requests() - before,
          "block " + block);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void skippedBlocksAreFetchedTogether(int skipped) throws Exception {
    connect(1, ChainProfile.NONE);
    mineBusy(3);
    long first = heads.latest().ref().number();
    long before = proxy.requests();
    for (int i = 0; i < skipped; i++) {
      mineUnpolled(3);
    }
    mineBusy(3);
    assertEquals(skipped + 2, chain.unfinal(first, heads.latest()).size());
    assertEquals(6, proxy.requests() - before, "the heads three times, headers, states and logs");
    assertEquals(skipped, confirm().count());
    requireTrueReads();
    assertEquals(3L * skipped, cursor.count());
    assertEquals(6 + 6, proxy.requests() - before, "with the six requests that check finality");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aReplacedBlockDoesNotBecomeFinalAcrossAMissingHeader(boolean isCursorAtParent)
      throws Exception {
    connect(1, ChainProfile.NONE);
    mineEmpty(2);
    JsonNode parent = anvil.rpc("eth_getBlockByNumber", "latest", false);
    String snapshot = anvil.rpc("evm_snapshot").stringValue();
    mineBusy(1);
    BlockHead replaced = heads.latest();
    JsonNode header = anvil.rpc("eth_getBlockByNumber", "latest", false);
    mineEmpty(1);
    if (isCursorAtParent) {
      assertEquals(List.of(), readAll());
    }
    anvil.rpc("evm_revert", snapshot);
    anvil.mine(2);
    mineReportingAsFinal(parent);
    mineReportingAsFinal(header);
    assertEquals(replaced, heads.finalized());

    assertInstanceOf(
        OutboxRead.Suspect.class,
        chain.readOutbox(bridge.outgoing(), cursor, heads.finalized(), 32));
  }

  @Test
  @Tag("GC-3")
  void aResponseWithBothHeadsOfAnAbandonedForkFinalizesNothing() throws Exception {
    connect(1, ChainProfile.NONE);
    String snapshot = anvil.rpc("evm_snapshot").stringValue();
    mineBusy(1);
    BlockHead replaced = heads.latest();
    JsonNode finalized = anvil.rpc("eth_getBlockByNumber", "latest", false);
    mineEmpty(1);
    JsonNode latest = anvil.rpc("eth_getBlockByNumber", "latest", false);
    anvil.rpc("evm_revert", snapshot);
    anvil.mine(3);
    proxy.inject((_, params, response) -> {
      switch (params.path(0).stringValue("")) {
        case "finalized" -> response.set("result", finalized);
        case "latest" -> response.set("result", latest);
        default -> {}
      }
    });
    heads = chain.heads();
    proxy.clearFaults();
    assertEquals(replaced, heads.finalized());

    assertAll(
        () -> assertEquals(List.of(), events(replaced)),
        () ->
            assertInstanceOf(
                OutboxRead.Suspect.class,
                chain.readOutbox(bridge.outgoing(), cursor, replaced, 32)),
        () -> assertThrows(ChainUnavailableException.class, this::confirm));
  }

  @Test
  void theLastBlockOfAnIdleChainIsFetchedOnce() throws Exception {
    connect(1, ChainProfile.NONE);
    mineBusy(1);
    now = now.plusSeconds(61);
    List<String> methods = new CopyOnWriteArrayList<>();
    proxy.inject((method, _, _) -> methods.add(method));
    poll();
    assertTrue(
        methods.contains("eth_getBlockByNumber") && !methods.contains("eth_getLogs"),
        methods::toString);
  }

  @Test
  void skippedBlocksWithFewEntriesAreNotFetched() throws Exception {
    connect(1, ChainProfile.NONE);
    long before = proxy.requests();
    bridge.send(1);
    anvil.mine(3);
    poll();
    assertEquals(3, proxy.requests() - before, "the heads three times");
  }

  @Test
  void aReorgAmongSkippedBlocksLeavesNoOldLogs() throws Exception {
    connect(1, ChainProfile.NONE);
    String snapshot = anvil.rpc("evm_snapshot").stringValue();
    mineBusy(5);
    anvil.rpc("evm_revert", snapshot);
    bridge.send(9);
    anvil.mine(2);
    poll();
    requireTrueReads();
    assertEquals(9, cursor.count());
    assertEquals(0, confirm().count());
  }

  @ParameterizedTest
  @ValueSource(strings = {"empty", "missing", "block", "data"})
  void wrongLogsOfASkippedBlockDoNotPersist(String fault) throws Exception {
    connect(1, ChainProfile.NONE);
    proxy.inject(spoil(bridge.outbox(), fault));
    mineUnpolled(3);
    mineEmpty(1);
    proxy.clearFaults();
    mineEmpty(1);
    requireTrueReads();
    assertEquals(3, cursor.count());
  }

  @Test
  void thePauseGrowsWhileRefusalsLast() throws Exception {
    connect(1, ChainProfile.NONE);
    List<String> methods = new CopyOnWriteArrayList<>();
    proxy.inject((method, _, response) -> {
      methods.add(method);
      if (method.equals("eth_getLogs") && !response.get("result").isEmpty()) {
        spoil(response, "error");
      }
    });
    List<Boolean> attempts = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      methods.clear();
      mineBusy(1);
      attempts.add(methods.contains("eth_getLogs"));
      now = now.plusSeconds(5);
    }
    assertEquals(List.of(true, true, false, true), attempts);
  }

  @Test
  void instantFinalityNeedsNoPrefetch() throws Exception {
    connect(1, ChainProfile.INSTANT);
    long before = proxy.requests();
    mineBusy(3);
    assertEquals(1, confirm().count());
    assertEquals(2, events(heads.finalized()).size());
    assertEquals(3, readAll().size());
    assertEquals(
        7, proxy.requests() - before, "heads, delivery check, events twice, two headers, entries");
  }

  @Test
  void aLaggingCursorRequestsNoEntries() throws Exception {
    connect(1, ChainProfile.NONE);
    mineBusy(150);
    mineEmpty(1);
    mineBusy(2);
    mineEmpty(2);
    long before = proxy.requests();
    requireTrueReads();
    assertEquals(5, proxy.requests() - before, "three for the events, and two for the Outbox");
    assertEquals(152, cursor.count());
  }

  @Test
  void theLogsOfAReplacedBlockAreNotUsed() throws Exception {
    connect(1, ChainProfile.NONE);
    String snapshot = anvil.rpc("evm_snapshot").stringValue();
    mineBusy(5);
    anvil.rpc("evm_revert", snapshot);
    bridge.send(2);
    poll();
    assertEquals(List.of(), events(heads.latest()));
    assertEquals(
        2,
        chain.unfinal(heads.latest().ref().number(), heads.latest()).getFirst().entries().size());
    mineEmpty(2);
    requireTrueReads();
    assertEquals(2, cursor.count());
  }

  @ParameterizedTest
  @ValueSource(strings = {"empty", "missing", "repeated", "block", "data", "error"})
  void aWrongResponseDoesNotPersist(String fault) throws Exception {
    connect(1, ChainProfile.NONE);
    for (BridgeAddress contract : List.of(bridge.outbox(), bridge.inbox())) {
      proxy.inject(spoil(contract, fault));
      mineBusy(3);
      proxy.clearFaults();
      mineEmpty(2);
      requireTrueReads();
      now = now.plusSeconds(61);
      mineEmpty(3);
    }
    assertEquals(6, cursor.count());
  }

  @Test
  void aLastingForgeryIsReported() throws Exception {
    connect(1, ChainProfile.NONE);
    proxy.inject(spoil(bridge.outbox(), "data"));
    backup.inject(spoil(bridge.outbox(), "data"));
    mineBusy(3);
    mineEmpty(2);
    assertInstanceOf(
        OutboxRead.Suspect.class,
        chain.readOutbox(bridge.outgoing(), cursor, heads.finalized(), 32));
  }

  @Test
  @Tag("GC-3")
  void aDeliveryConfirmsOnlyItsOwnState() throws Exception {
    connect(1, ChainProfile.INSTANT);
    mineBusy(1);
    InboxState real = chain.inbox(bridge.incoming(), heads.finalized().ref());
    assertEquals(
        real,
        chain.confirmInbox(
            bridge.incoming(), new InboxState(real.at(), 9, 9, real.epoch(), real.acc())));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("GC-3")
  void aReplacedBlockThatIsReportedAsFinalConfirmsNoDelivery(boolean isReorgPolled)
      throws Exception {
    reportAReplacedBlockAsFinal(isReorgPolled);
    assertThrows(ChainUnavailableException.class, this::confirm);
  }

  @Test
  void theCachedEntriesOfAReplacedBlockDoNotBecomeFinal() throws Exception {
    reportAReplacedBlockAsFinal(true);
    assertInstanceOf(
        OutboxRead.Suspect.class,
        chain.readOutbox(bridge.outgoing(), cursor, heads.finalized(), 32));
  }

  /** Replaces a busy block, and lets a single response name it as the finalized head. */
  private void reportAReplacedBlockAsFinal(boolean isReorgPolled) throws Exception {
    connect(1, ChainProfile.NONE);
    String snapshot = anvil.rpc("evm_snapshot").stringValue();
    mineBusy(1);
    BlockHead replaced = heads.latest();
    JsonNode header = anvil.rpc("eth_getBlockByNumber", "latest", false);
    anvil.rpc("evm_revert", snapshot);
    anvil.mine(1);
    if (isReorgPolled) {
      poll();
    }
    mineEmpty(1);
    mineReportingAsFinal(header);
    assertEquals(replaced, heads.finalized());
  }

  private void mineReportingAsFinal(JsonNode header) throws Exception {
    proxy.inject((_, params, response) -> {
      if (params.path(0).stringValue("").equals("finalized")) {
        response.set("result", header);
      }
    });
    mineEmpty(1);
    proxy.clearFaults();
  }

  @Test
  void aRateLimitOnAPrefetchAlsoDelaysOtherRequests() throws Exception {
    connect(1, ChainProfile.NONE);
    proxy.inject(spoil(bridge.outbox(), "rate"));
    mineBusy(1);
    assertEquals(Duration.ZERO, slept, "a prefetch does not wait");
    chain.heads();
    assertTrue(slept.isPositive());
  }

  @Test
  void aRefusalPausesPrefetching() throws Exception {
    connect(1, ChainProfile.NONE);
    proxy.inject(spoil(bridge.outbox(), "error"));
    mineBusy(1);
    long before = proxy.requests();
    mineBusy(1);
    assertEquals(1, proxy.requests() - before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"drop", "expiry", "failover"})
  void anUndetectedErrorLeavesTheCache(String cause) throws Exception {
    connect(1, ChainProfile.NONE);
    proxy.inject(spoil(bridge.inbox(), "transaction"));
    mineBusy(1);
    proxy.clearFaults();
    assertEquals(Hash32.ZERO, events(heads.latest()).getFirst().transaction());
    switch (cause) {
      case "drop" -> chain.dropCaches();
      case "expiry" -> now = now.plusSeconds(61);
      default -> {
        proxy.inject(MisbehavingRpc.Fault.STATUS_500);
        heads = chain.heads();
      }
    }
    assertNotEquals(Hash32.ZERO, events(heads.latest()).getFirst().transaction());
  }

  @Test
  @Tag("OUT-5")
  void oneEndpointsLogsDoNotSatisfyAQuorum() throws Exception {
    connect(2, ChainProfile.NONE);
    backup.inject(spoil(bridge.outbox(), "empty"));
    mineBusy(3);
    mineEmpty(2);
    assertInstanceOf(
        OutboxRead.Suspect.class,
        chain.readOutbox(bridge.outgoing(), cursor, heads.finalized(), 32));
  }

  @Test
  void aSeenDeliveryIsCheckedByItsReceipt() throws Exception {
    connect(1, ChainProfile.NONE);
    DeliverySubmitter submitter = chain.submitter(bridge.incoming());
    anvil.stopMining();
    List<Submission.Sent> sent = new ArrayList<>();
    for (int index = 1; index <= 3; index++) {
      sent.add(new Submissions(submitter).sent(bridge.delivery(index, index)));
    }
    mineEmpty(1);
    long before = proxy.requests();
    for (Submission.Sent each : sent) {
      assertTrue(assertInstanceOf(SubmissionStatus.Mined.class, submitter.check(each)).success());
    }
    assertEquals(4, proxy.requests() - before, "the receipts, and the account once");
  }

  @Test
  void aDeliveryInAReplacedBlockStaysPending() throws Exception {
    connect(1, ChainProfile.NONE);
    DeliverySubmitter submitter = chain.submitter(bridge.incoming());
    anvil.stopMining();
    String snapshot = anvil.rpc("evm_snapshot").stringValue();
    Submission.Sent sent = new Submissions(submitter).sent(bridge.delivery(1, 1));
    mineEmpty(1);
    anvil.rpc("evm_revert", snapshot);
    mineEmpty(1);
    assertInstanceOf(SubmissionStatus.Pending.class, submitter.check(sent));
  }

  private static MisbehavingRpc.Rewriter spoil(BridgeAddress contract, String fault) {
    return (method, params, response) -> {
      if (method.equals("eth_getLogs")
          && params.at("/0/address").stringValue().equals(contract.toHex())
          && !response.get("result").isEmpty()) {
        spoil(response, fault);
      }
    };
  }

  private static void spoil(ObjectNode response, String fault) {
    ArrayNode logs = (ArrayNode) response.get("result");
    ObjectNode first = (ObjectNode) logs.get(0);
    String data = first.get("data").stringValue();
    switch (fault) {
      case "empty" -> logs.removeAll();
      case "missing" -> logs.remove(0);
      case "repeated" -> logs.add(logs.get(1));
      case "block" -> first.put("blockHash", Hash32.ZERO.toHex());
      case "transaction" -> first.put("transactionHash", Hash32.ZERO.toHex());
      // The second word is an entry's gas limit, and a delivery's last index.
      case "data" -> first.put("data", data.substring(0, 129) + "7" + data.substring(130));
      case "rate" ->
          response.putObject("error").put("code", 429).put("message", "rate limit exceeded");
      default -> response.putObject("error").put("code", -32000).put("message", "too many logs");
    }
  }
}
