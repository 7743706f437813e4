package dev.mallard.chain.evm;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.web3j.abi.EventEncoder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests RPC endpoints that fail, serve the wrong chain or fall behind ([OUT-2]). */
@Tag("system")
final class EndpointFaultsTest {
  @AutoClose private Anvil anvil;
  private TestBridge bridge;
  @AutoClose private MisbehavingRpc proxy;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    proxy = MisbehavingRpc.inFrontOf(anvil);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("G-2")
  @Tag("G-4")
  void faultIsReportedInBoundedTimeAndClearedWhenItEnds(MisbehavingRpc.Fault fault)
      throws Exception {
    try (ChainConnector chain = bridge.connector(proxy.url())) {
      chain.heads();
      proxy.inject(fault);
      long began = System.nanoTime();
      ChainUnavailableException e = assertThrows(ChainUnavailableException.class, chain::heads);
      Duration took = Duration.ofNanos(System.nanoTime() - began);
      assertTrue(took.compareTo(Duration.ofSeconds(3)) < 0, fault + " took " + took);
      assertTrue(e.getMessage().contains(proxy.url().toString()), e.getMessage());
      assertEquals(1, chain.health().endpoints().getFirst().failures());
      proxy.clearFaults();
      assertEquals(anvil.blockNumber(), chain.heads().latest().ref().number());
      assertEquals("", chain.health().endpoints().getFirst().lastError());
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("G-2")
  void anotherEndpointTakesOverUntilThePreferredOneRecovers(MisbehavingRpc.Fault fault)
      throws Exception {
    try (ChainConnector chain = bridge.connector(proxy.url(), anvil.url())) {
      chain.heads();
      assertEquals(proxy.url().toString(), active(chain));
      proxy.inject(fault);
      assertEquals(anvil.blockNumber(), chain.heads().latest().ref().number());
      assertEquals(anvil.url().toString(), active(chain));
      proxy.clearFaults();
      waitFor(
          "the return to the preferred endpoint",
          Duration.ofSeconds(60),
          () -> {
            chain.heads();
            return active(chain).equals(proxy.url().toString())
                && chain.endpoints().getFirst().state() == EndpointStatus.State.HEALTHY;
          });
    }
  }

  private static String active(ChainConnector chain) {
    return chain.health().endpoints().stream()
        .filter(ChainHealth.Endpoint::active)
        .map(ChainHealth.Endpoint::url)
        .toList()
        .getFirst();
  }

  @Test
  void endpointOfAnotherChainIsReportedAndNotUsed(@TempDir Path other) throws Exception {
    try (Anvil wrong = Anvil.start(other, 7009);
        ChainConnector wrongOnly = bridge.connector(wrong.url());
        ChainConnector chain = bridge.connector(wrong.url(), anvil.url())) {
      ChainUnavailableException e = assertThrows(ChainUnavailableException.class, wrongOnly::heads);
      assertTrue(e.getMessage().contains("serves chain 7009, not 7001"), e.getMessage());
      assertEquals(anvil.blockNumber(), chain.heads().latest().ref().number());
    }
  }

  @Test
  @Tag("G-4")
  void batchWithAnOversizedResponseIsSplit() throws Exception {
    proxy.inject((method, params, response) -> {
      if (method.startsWith("eth_getBlock")) {
        ((ObjectNode) response.get("result")).put("extraData", "0x" + "00".repeat(50_000));
      }
    });
    try (ChainConnector chain = bridge.connector(proxy.url())) {
      OutboxCursor start = chain.start(bridge.outgoing());
      bridge.send(1);
      anvil.mine(25);
      OutboxRead read = chain.readOutbox(bridge.outgoing(), start, chain.heads().finalized(), 8);
      assertEquals(1, assertInstanceOf(OutboxRead.Progress.class, read).next().count());
    }
  }

  @Test
  @Tag("G-4")
  void responseWithTooManyJsonValuesIsRejected() throws Exception {
    proxy.inject((method, params, response) -> {
      if (method.startsWith("eth_getBlock")) {
        ArrayNode many = ((ObjectNode) response.get("result")).putArray("junk");
        IntStream.range(0, 140_000).forEach(i -> many.addArray());
      }
    });
    try (ChainConnector chain = bridge.connector(proxy.url())) {
      ChainUnavailableException e = assertThrows(ChainUnavailableException.class, chain::heads);
      assertTrue(e.getMessage().contains("malformed"), e.getMessage());
    }
  }

  @Test
  @Tag("G-4")
  void inboxEventRangeIsSplitWhenThereAreTooManyResults() throws Exception {
    try (ChainConnector chain = bridge.connector(proxy.url())) {
      Submissions submissions = new Submissions(chain.submitter(bridge.incoming()));
      submissions.mined(bridge.delivery(1, 1));
      submissions.mined(bridge.delivery(2, 2));
      proxy.inject((method, params, response) -> {
        if (method.equals("eth_getLogs") && response.get("result").size() > 2) {
          response.remove("result");
          response.putObject("error").put("code", -32005).put("message", "too many results");
        }
      });
      assertEquals(4, chain.inboxEvents(bridge.incoming(), 1, anvil.blockNumber()).size());
    }
  }

  @Test
  void endpointCredentialsAreRedacted() {
    URI secret = URI.create("http://user:topsecret@127.0.0.1:1/v3/apikey?token=hidden");
    try (ChainConnector chain = bridge.connector(secret)) {
      ChainUnavailableException e = assertThrows(ChainUnavailableException.class, chain::heads);
      String shown = e.getMessage() + chain.health();
      assertTrue(shown.contains("http://127.0.0.1:1/…"), shown);
      for (String part : List.of("topsecret", "apikey", "hidden", "user")) {
        assertFalse(shown.contains(part), shown);
      }
    }
  }

  @Test
  @Tag("OUT-2")
  void finalizedHeadNeverGoesBack() throws Exception {
    try (ChainConnector chain = bridge.connector(proxy.url());
        ChainConnector both = bridge.connector(proxy.url(), anvil.url())) {
      JsonNode old = anvil.rpc("eth_getBlockByNumber", "finalized", false);
      anvil.mine(5);
      ChainHeads seen = chain.heads();
      both.heads();
      proxy.inject((method, params, response) -> {
        if (params.toString().contains("finalized")) {
          response.set("result", old);
        }
      });
      ChainUnavailableException e = assertThrows(ChainUnavailableException.class, chain::heads);
      assertTrue(e.getMessage().contains("stale"), e.getMessage());
      assertEquals(seen.finalized(), both.heads().finalized());
      assertEquals(anvil.url().toString(), active(both));
    }
  }

  @Test
  void endpointWithAStaleHeadFailsOverToAFresherOne() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    EvmOptions both = bridge.options(List.of(proxy.url(), anvil.url()));
    JsonNode old = anvil.rpc("eth_getBlockByNumber", "latest", false);
    try (ChainConnector chain = connectorWithClock(both, now::get)) {
      anvil.rpc("evm_setNextBlockTimestamp", now.get().getEpochSecond() + 7200);
      anvil.mine(1);
      now.set(now.get().plusSeconds(7200));
      proxy.inject((method, params, response) -> {
        if (params.toString().contains("latest")) {
          response.set("result", old);
        }
      });
      assertEquals(anvil.blockNumber(), chain.heads().latest().ref().number());
      assertEquals(anvil.url().toString(), active(chain));
      now.set(now.get().plusSeconds(7200));
      assertEquals(
          anvil.blockNumber(),
          chain.heads().latest().ref().number(),
          "a chain that halted is still shown");
    }
  }

  @Test
  void anIdleNodeLeavesAStalledEndpointOnceItsHeadIsOld() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    EvmOptions both = bridge.options(List.of(proxy.url(), anvil.url()));
    JsonNode old = anvil.rpc("eth_getBlockByNumber", "latest", false);
    try (ChainConnector chain = connectorWithClock(both, now::get)) {
      ChainHeads stalled = chain.heads();
      proxy.inject((method, params, response) -> {
        if (params.toString().contains("latest")) {
          response.set("result", old);
        }
      });
      anvil.mine(1);
      assertEquals(stalled, chain.headsWhileIdle(stalled));
      now.set(now.get().plusSeconds(7200));
      assertEquals(anvil.blockNumber(), chain.headsWhileIdle(stalled).latest().ref().number());
    }
  }

  @Test
  void missingEventsAreNoticedAfterANewerDeliveryIsConfirmed() throws Exception {
    try (ChainConnector chain = bridge.connector(proxy.url())) {
      Submissions submissions = new Submissions(chain.submitter(bridge.incoming()));
      submissions.mined(bridge.delivery(1, 1));
      long older = confirmInbox(chain);
      submissions.mined(bridge.delivery(2, 2));
      assertTrue(confirmInbox(chain) > older);
      proxy.inject((method, params, response) -> {
        if (method.equals("eth_getLogs")) {
          response.putArray("result");
        }
      });
      assertThrows(
          ChainUnavailableException.class, () -> chain.inboxEvents(bridge.incoming(), 1, older));
    }
  }

  @Test
  void pastEventsSurviveOneIncompleteResponse() throws Exception {
    try (ChainConnector chain = bridge.connectorWithDefaultLimits(proxy.url())) {
      Submissions submissions = new Submissions(chain.submitter(bridge.incoming()));
      submissions.mined(bridge.delivery(1, 1));
      submissions.mined(bridge.delivery(2, 2));
      long last = anvil.blockNumber();
      var all = chain.inboxEvents(bridge.incoming(), 1, last);
      AtomicBoolean isFirst = new AtomicBoolean(true);
      proxy.inject((method, params, response) -> {
        if (method.equals("eth_getLogs") && isFirst.getAndSet(false)) {
          ((ArrayNode) response.get("result")).remove(0);
        }
      });
      assertEquals(all, chain.history().orElseThrow().events(bridge.incoming(), 1, last).items());
    }
  }

  @Test
  void eventsSurviveOneEmptyPartOfASplitRange() throws Exception {
    try (ChainConnector chain = bridge.connector(proxy.url())) {
      Submissions submissions = new Submissions(chain.submitter(bridge.incoming()));
      submissions.mined(bridge.delivery(1, 1));
      submissions.mined(bridge.delivery(2, 2));
      AtomicBoolean isFirst = new AtomicBoolean(true);
      proxy.inject((method, params, response) -> {
        if (!method.equals("eth_getLogs")) {
          return;
        }
        if (!params.get(0).get("fromBlock").equals(params.get(0).get("toBlock"))) {
          response.remove("result");
          response.putObject("error").put("code", -32005).put("message", "range too wide");
        } else if (!response.get("result").isEmpty() && isFirst.getAndSet(false)) {
          response.putArray("result");
        }
      });
      assertEquals(4, chain.inboxEvents(bridge.incoming(), 1, anvil.blockNumber()).size());
    }
  }

  @Test
  void aReleaseWithoutADeliveryIsFoundInEachPartOfASplitRange() throws Exception {
    BridgeAddress tokenBridge = BridgeAddress.fromHex("0x" + "a4".repeat(20));
    // This code logs an event whose first two topics are its call's data. The rest is zero.
    anvil.rpc("anvil_setCode", tokenBridge.toHex(), "0x600060203560003560406000a300");
    String release = EventEncoder.encode(TokenBridge.DELAYEDRELEASED_EVENT) + "0".repeat(63) + "7";
    anvil.mine(60);
    anvil.transact(Map.of("to", tokenBridge.toHex(), "data", release));
    long block = anvil.blockNumber();
    anvil.mine(61);
    EvmOptions options =
        bridge.options(List.of(proxy.url()), TestBridge.LIMITS, Optional.of(tokenBridge));
    try (ChainConnector chain = TestBridge.connector(options)) {
      assertEquals(1, chain.inboxEvents(bridge.incoming(), block - 60, block).size());
      assertEquals(1, chain.inboxEvents(bridge.incoming(), block, block + 60).size());
      assertEquals(List.of(), chain.inboxEvents(bridge.incoming(), block + 1, block + 61));
    }
  }

  @Test
  void aDeliveryLogFromAnAbandonedForkBlocksNoEvents() throws Exception {
    try (ChainConnector chain = bridge.connector(proxy.url())) {
      anvil.mine(1);
      String emptyBlock = "0x" + Long.toHexString(anvil.blockNumber());
      new Submissions(chain.submitter(bridge.incoming())).mined(bridge.delivery(1, 1));
      proxy.inject((method, params, response) -> {
        if (method.equals("eth_getLogs")) {
          for (JsonNode log : response.get("result")) {
            ((ObjectNode) log)
                .put("blockNumber", emptyBlock)
                .put("blockHash", "0x" + "11".repeat(32));
          }
        }
      });
      long confirmed = confirmInbox(chain);
      proxy.clearFaults();
      assertFalse(chain.inboxEvents(bridge.incoming(), 1, confirmed).isEmpty());
    }
  }

  /** Finalizes the newest delivery, confirms the Inbox's state, and returns that state's block. */
  private long confirmInbox(ChainConnector chain) throws Exception {
    anvil.mine(4);
    InboxState state = chain.inbox(bridge.incoming(), chain.heads().finalized().ref());
    return chain.confirmInbox(bridge.incoming(), state).at().number();
  }

  private static ChainConnector connectorWithClock(EvmOptions options, InstantSource clock) {
    return new EvmConnector(
        options,
        FinalityProof.NODE_IS_TRUSTED,
        new KeccakAccumulator(),
        new CredentialsSigner(TestBridge.KEY),
        clock);
  }

  @Test
  @Tag("G-2")
  void requestForABlockThatIsNotYetKnownIsRetried() throws Exception {
    AtomicReference<Integer> refusals = new AtomicReference<>(2);
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_call") && refusals.getAndUpdate(n -> n - 1) > 0) {
        response.remove("result");
        response.putObject("error").put("code", -32000).put("message", "header not found");
      }
    });
    try (ChainConnector chain = bridge.connector(proxy.url())) {
      assertEquals(0, chain.inbox(bridge.incoming(), chain.heads().latest().ref()).count());
    }
  }

  @Test
  @Tag("CATCH-1")
  @Tag("G-2")
  void readingContinuesAfterTheChainRestarts() throws Exception {
    try (ChainConnector chain = bridge.connector(anvil.url())) {
      OutboxCursor start = chain.start(bridge.outgoing());
      bridge.send(1);
      anvil.mine(2);
      OutboxCursor one =
          assertInstanceOf(
                  OutboxRead.Progress.class,
                  chain.readOutbox(bridge.outgoing(), start, chain.heads().finalized(), 8))
              .next();
      anvil.stop();
      assertThrows(ChainUnavailableException.class, chain::heads);
      anvil.restart();
      bridge.send(2);
      anvil.mine(2);
      OutboxRead.Progress after =
          assertInstanceOf(
              OutboxRead.Progress.class,
              chain.readOutbox(bridge.outgoing(), one, chain.heads().finalized(), 8));
      assertEquals(3, after.next().count());
    }
  }

  @Test
  void missingContractIsReportedWithARemedy() throws Exception {
    EvmOptions options = bridge.options(List.of(anvil.url()));
    EvmOptions wrong =
        new EvmOptions(
            options.chain(),
            options.rpcUrls(),
            Optional.empty(),
            TestBridge.OTHER_ADDRESS,
            TestBridge.OTHER_ADDRESS,
            TestBridge.OTHER_ADDRESS,
            Optional.empty(),
            0,
            options.headAgeMax(),
            options.limits(),
            options.fees());
    try (ChainConnector chain = TestBridge.connector(wrong)) {
      ChainUnavailableException start =
          assertThrows(ChainUnavailableException.class, () -> chain.start(bridge.outgoing()));
      assertTrue(start.getMessage().contains("check the Outbox's address"), start.getMessage());
      ChainUnavailableException inbox =
          assertThrows(
              ChainUnavailableException.class,
              () -> chain.inbox(bridge.incoming(), chain.heads().latest().ref()));
      assertTrue(inbox.getMessage().contains("check the Inbox's address"), inbox.getMessage());
    }
  }
}
