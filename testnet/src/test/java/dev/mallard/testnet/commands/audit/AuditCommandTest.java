package dev.mallard.testnet.commands.audit;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.TestBridge.HOLDER;
import static dev.mallard.testnet.harness.TestBridge.REFUND_TO;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Council;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.WatchedChains;
import dev.mallard.testnet.harness.contract.StubContract;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.utils.Numeric;

/**
 * Tests {@code mallard audit}, and the governance state that nodes read, against real contracts.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AuditCommandTest {
  @AutoClose private TestBridge bridge;
  private SetupChain a;
  private SetupChain b;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    bridge = new TestBridge(temp, 2, "--notice-days=1");
    a = bridge.a;
    b = bridge.b;
  }

  @BeforeEach
  void reset() throws IOException {
    bridge.restore();
  }

  @Test
  void findsItsChainsAsOtherCommandsDo(@TempDir Path folder) throws IOException {
    String first = Files.copy(a.path, folder.resolve("a.toml")).toString();
    String second = Files.copy(b.path, folder.resolve("b.toml")).toString();
    mallard("audit", "--dir", folder).succeeds(a.file().id().toString());
    mallard("audit", "--chain", first, "--chain", second).succeeds();
    mallard("audit", first).expect(2);
    mallard("audit", first, second, "--chain", first).expect(2);
  }

  @Test
  void everyKindOfInFlightAmountBalancesInBothDirections() throws Exception {
    bridge.transfer(a, 100_000, HOLDER);
    bridge.transferToRejectingRecipient(a, 300);
    assertBalanced(Map.of("transfers", "100300"));

    bridge.relay(a);
    a.rpc.order("anvil_setCode", REFUND_TO, "0xfe"); // INVALID: the refund uses up its gas.
    bridge.relay(b);
    a.rpc.order("anvil_setCode", REFUND_TO, "0x");
    bridge.limitPayouts(a);
    bridge.limitPayouts(b);
    bridge.transfer(b, 7_000, HOLDER);
    bridge.relay(b);
    bridge.transfer(a, 5_000, HOLDER);
    bridge.transferToRejectingRecipient(a, 40);
    bridge.relay(a);
    bridge.transfer(b, 2, HOLDER);
    JsonObject token =
        assertBalanced(
            Map.of("transfers", "2", "refunds", "40", "retries", "300", "delayed", "5000"));
    assertEquals("92998", token.getJsonObject("wrapped").getString("supply"));
    JsonObject origin = token.getJsonObject("origin");
    assertEquals("98340", origin.getString("escrow"));
    assertEquals("7000", origin.getString("delayed"));
    assertEquals("105340", origin.getString("balance"));
    assertEquals("1", origin.getJsonObject("limit").getString("capacity"));
    assertAuditPrints(0, "failed refunds, kept for a retry", "every token is fully backed");

    bridge.sendWithGas(a, a.inbox(), a.inbox().retry(b.id, bridge.sent(b).getFirst()));
    assertBalanced(Map.of("transfers", "2", "refunds", "40", "delayed", "5000"));
  }

  @Test
  void aCancelledTransferAndItsCancelledRefundStayBackedUntilTheyAreClaimed() throws Exception {
    Map<String, String> claimable = Map.of("claims", "5000");
    bridge.limitPayouts(b);
    bridge.transfer(a, 5_000, HOLDER);
    bridge.relay(a);
    b.send(b.bridge(), b.bridge().cancel(ONE));
    assertBalanced(claimable);
    bridge.relay(b);
    assertBalanced(claimable);

    bridge.limitPayouts(a);
    bridge.claim(a, 1);
    assertEquals("5000", assertBalanced(Map.of()).getJsonObject("origin").getString("delayed"));
    a.send(a.bridge(), a.bridge().cancel(ONE));
    assertBalanced(claimable);
    bridge.claim(a, 1);
    assertBalanced(claimable);
    bridge.relay(a);
    assertBalanced(claimable);
  }

  @Test
  void aForgedPayoutIsAMismatchUntilARewindVoidsIt() throws Exception {
    bridge.limitPayouts(b);
    bridge.transfer(a, 5_000, HOLDER);
    bridge.transfer(a, 600, HOLDER);
    List<Inbox.Entry> entries = List.of(bridge.sent(a).getFirst(), bridge.forged(a, 2, 9_000));
    bridge.deliver(a, entries);
    assertEquals("-8400", token(bridge.audit()).getString("difference"));
    assertAuditPrints(
        1, "which suggests a forged payout", "not match what chain 31451 sent", "DIFFERS");

    b.send(b.outbox(), b.outbox().announceReplacement(a.id));
    b.advanceTime(Duration.ofHours(25));
    b.send(b.inbox(), b.inbox().reanchor(a.id, a.registry().tableUpdate(ONE).send(), ZERO, ZERO));
    assertEquals(1, governance(b).of(Kind.REWIND).size());
    b.send(b.inbox(), b.inbox().unwind(a.id, new byte[32], bridge.hashes(a, entries)));
    assertBalanced(Map.of("transfers", "600", "delayed", "5000"));

    b.send(b.bridge(), b.bridge().cancel(TWO));
    bridge.relay(a);
    bridge.relay(b); // Opens a claim for the forged payout; it cannot be proven.
    assertBalanced(Map.of("delayed", "5600"));
  }

  @Test
  void anEntryBeyondTheOutboxIsAForgeryAndMissingFundsAreAMismatch() throws Exception {
    bridge.transfer(a, 5_000, HOLDER);
    bridge.relay(a);
    bridge.deliver(a, List.of(bridge.forged(a, 2, 1)));
    a.setBalance(a.file().bridge().toHex(), BigInteger.ZERO);
    assertAuditPrints(
        1, "a forgery, unless the source's RPC", "the TokenBridge holds 0 C31451, and owes");
  }

  @Test
  void aLaggingRpcWithShortLogRangesRaisesNoAlarm(@TempDir Path temp) throws Exception {
    String stale = "0x" + Long.toHexString(a.client.latestBlock());
    bridge.transfer(a, 5_000, HOLDER);
    bridge.relay(a);
    bridge.transfer(a, 600, HOLDER);
    a.mine(30);
    AtomicInteger lag = new AtomicInteger(4);
    try (DialectProxy proxy = new DialectProxy(a.file().rpc())) {
      proxy.setRules(
          List.of(
              call ->
                  call.is("eth_getBlockByNumber")
                          && call.params().contains("latest")
                          && lag.getAndDecrement() > 0
                      ? call.request("eth_getBlockByNumber", stale, false)
                      : null,
              call ->
                  call.logBlock("toBlock") - call.logBlock("fromBlock") >= 10
                      ? DialectProxy.error(-32005, "block range is too wide")
                      : null));
      Path file = temp.resolve("a.toml");
      Files.writeString(file, a.file().withRpc(URI.create(proxy.url())).toToml());
      String json = mallard("audit", file, b.path, "--json").succeeds().text();
      assertEquals(Map.of("transfers", "600"), inFlight(token(new JsonObject(json))));
      assertTrue(lag.get() < 0, "the audit waited for the lagging RPC");

      for (Event lost : List.of(Outbox.SENT_EVENT, Outbox.WRITERSSET_EVENT)) {
        String topic = EventEncoder.encode(lost);
        JsonObject none = JsonObject.of("result", List.of());
        proxy.setRules(List.of(call -> call.json().encode().contains(topic) ? none : null));
        mallard("audit", file, b.path).expect(69);
      }
    }
  }

  @Test
  void pendingGovernanceShowsInTheAuditAndToNodes() throws Exception {
    assertEquals(List.of(), governance(a).notices());
    a.send(a.outbox(), a.outbox().announceReplacement(b.id));
    a.send(a.bridge(), a.bridge().setPaused(b.id, true));
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    propose(1);
    Instant ready =
        Instant.ofEpochSecond(a.outbox().replacementOf(b.id).send().component2().longValueExact());

    Governance read = governance(a);
    assertEquals(
        List.of(Kind.REPLACEMENT, Kind.PAUSE, Kind.PROPOSAL),
        read.notices().stream().map(Governance.Notice::kind).toList());
    assertEquals(Optional.of(ready), read.notices().getFirst().time());
    assertAuditPrints(
        0,
        "can replace the validator set of chain 31452 from " + ready,
        "the TokenBridge is paused for chain 31452 until",
        "council proposal 1 is approved",
        "Inbox.setGuardian " + REFUND_TO,
        "(council)",
        "bonded stake 1 native token, floor 0.5 native tokens",
        "a notice of 1 day");

    propose(33);
    List<Governance.Notice> bounded = governance(a).of(Kind.PROPOSAL);
    assertEquals(33, bounded.size());
    assertTrue(bounded.getLast().text().contains("proposal 2 and older ones are not read"));
    a.advanceTime(Duration.ofDays(40));
    assertEquals(
        List.of(Kind.LAPSED, Kind.EXPIRY, Kind.EXPIRY),
        governance(a).notices().stream().map(Governance.Notice::kind).toList());
    assertTrue(
        governance(a).notices().getLast().text().contains("deposits are closed until chain 31452"));
  }

  @Test
  void theNextPollNoticesThatAProposalWasExecuted() throws Exception {
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    propose(1);
    a.advanceTime(Duration.ofDays(2));
    try (WatchedChain source = WatchedChains.of(a.file(), a.file().rpc())) {
      assertEquals(1, WatchedChains.poll(source, b.file().id()).of(Kind.PROPOSAL).size());
      Unrecorded.run(CouncilClient.open(a.chainEnd()).planExecution(a.admin(), 1).remaining());
      assertEquals(List.of(), WatchedChains.poll(source, b.file().id()).of(Kind.PROPOSAL));
    }
  }

  @Test
  void version1IsAuditedWithWarningsAndItsCancelDestroysATransfer(@TempDir Path temp)
      throws Exception {
    try (TestBridge old = new TestBridge(temp, 1)) {
      old.limitPayouts(old.b);
      old.transfer(old.a, 5_000, HOLDER);
      old.relay(old.a);
      mallard(old.auditCommand())
          .succeeds(
              "in version 1.0, the administrator can take locked tokens",
              "can be bypassed with these older contracts");
      old.a.send(old.a.inbox(), old.a.inbox().setPaused(old.b.id, true));
      assertEquals(
          List.of(Kind.PAUSE, Kind.WEAKNESS),
          governance(old.a).notices().stream().map(Governance.Notice::kind).toList());

      old.b.send(old.b.bridge(), old.b.bridge().cancel(ONE));
      JsonObject report = old.audit();
      assertFalse(report.getBoolean("ok"));
      assertEquals("5000", token(report).getString("difference"));
      assertTrue(report.getJsonArray("mismatches").getString(0).contains("destroyed transfer"));
    }
  }

  @Test
  void givesNoVerdictIfAChainCannotBeRead(@TempDir Path temp) throws IOException {
    String first = a.path.toString();
    Path file = temp.resolve("b.toml");
    mallard("audit", first, file).expect(69);
    Files.writeString(file, b.file().withRpc(a.file().rpc()).toToml());
    mallard("audit", first, file).expect(69);
    mallard("audit", first, first).expect(2);
  }

  @Test
  void proposalsShowExactArgumentsAndAmountsInTokens() throws Exception {
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    StubContract hostile = StubContract.install(a.rpc, tokenAt(1));
    hostile.answer("decimals", TWO);
    hostile.answer("symbol", new BigInteger(1, "000\n \"X)".getBytes(StandardCharsets.UTF_8)));
    a.rpc.order("anvil_setCode", tokenAt(2).toHex(), "0x5f5ffd"); // Reverts.
    propose(1, a.file().outbox(), a.outbox().setPrice(b.id, BigInteger.TEN.pow(9), ONE));
    String[] expected = {
      "Outbox.setPrice 31452 1000000000 1 (1 gwei per gas)",
      proposeLimit(BridgeAddress.ZERO) + " (0.0000000000000015 ",
      proposeLimit(tokenAt(1)) + " (15 \"000 ?X)\" at once, then 0.02 \"000 ?X)\" a second)",
      proposeLimit(tokenAt(2)) + " (1500 smallest units at once"
    };
    assertContains(governance(a).toString(), expected);
    assertAuditPrints(0, expected);
  }

  @Test
  void aPollerRereadsTheStateOnlyAfterAnEventOrTenMinutes() throws Exception {
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    AtomicInteger calls = new AtomicInteger();
    DialectProxy.Rule counting =
        _ -> {
          calls.incrementAndGet();
          return null;
        };
    try (DialectProxy proxy = new DialectProxy(a.file().rpc());
        WatchedChain source = WatchedChains.of(a.file(), URI.create(proxy.url()))) {

      assertEquals(List.of(), WatchedChains.poll(source, b.file().id()).notices());
      proxy.setRules(List.of(counting));
      a.rpc.order("evm_mine");
      assertEquals(List.of(), WatchedChains.poll(source, b.file().id()).notices());
      assertEquals(2, calls.getAndSet(0), "the head and the logs");

      a.rpc.order("evm_increaseTime", 600);
      a.rpc.order("evm_mine");
      assertEquals(List.of(), WatchedChains.poll(source, b.file().id()).notices());
      assertTrue(calls.get() > 10, calls::toString);

      // A reorg replaces empty blocks, which the poller has read, with a proposal.
      String fork = a.snapshot();
      a.rpc.order("evm_increaseTime", 600);
      a.mine(8);
      assertEquals(List.of(), WatchedChains.poll(source, b.file().id()).notices());
      a.revert(fork);
      a.rpc.order("evm_increaseTime", 600);
      propose(1);
      a.mine(8);
      assertEquals(1, WatchedChains.poll(source, b.file().id()).of(Kind.PROPOSAL).size());
    }
  }

  @Test
  void aPollerRepeatsAPriceSearchThatFoundNoLog() throws Exception {
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    a.mine(40);
    try (DialectProxy proxy = new DialectProxy(a.file().rpc());
        WatchedChain source = WatchedChains.of(a.file(), URI.create(proxy.url()))) {

      proxy.setRules(List.of(DialectRules.result("eth_getLogs", List.of())));
      assertEquals(1, WatchedChains.poll(source, b.file().id()).of(Kind.PRICE_RANGE).size());
      proxy.setRules(List.of());
      a.advanceTime(Duration.ofMinutes(1));
      assertEquals(List.of(), WatchedChains.poll(source, b.file().id()).notices());
    }
  }

  @Test
  void aNoticeStaysTheSameWhenItsTokenStopsResponding() throws Exception {
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    StubContract.install(a.rpc, tokenAt(1)).answer("decimals", TWO);
    String expected = proposeLimit(tokenAt(1)) + " (15 ";
    try (WatchedChain source = WatchedChains.of(a.file(), a.file().rpc())) {
      assertContains(WatchedChains.poll(source).toString(), expected);
      a.rpc.order("anvil_setCode", tokenAt(1).toHex(), "0x5f5ffd"); // Reverts.
      assertContains(WatchedChains.poll(source).toString(), expected);
    }
  }

  @Test
  void manyOrHangingTokensCostFewCallsAndHideNoProposal() throws Exception {
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    String[] calls = new String[11];
    for (int i = 0; i < calls.length; i++) {
      calls[i] = proposeLimit(tokenAt(i));
    }
    var listing =
        new ChainListing(
            Optional.empty(),
            Optional.empty(),
            Optional.of("ALP"),
            Optional.empty(),
            Optional.empty());
    AtomicInteger reads = new AtomicInteger();
    try (DialectProxy proxy = new DialectProxy(a.file().rpc());
        WatchedChain source = WatchedChains.of(a.file().with(listing), URI.create(proxy.url()))) {
      proxy.setRules(List.of(onTokenName(reads::incrementAndGet)));
      assertContains(WatchedChains.poll(source).toString(), calls);
      assertTrue(reads.get() > 0 && reads.get() <= 8, reads::toString);

      reads.set(0);
      a.advanceTime(Duration.ofMinutes(1)); // The next poll reads the proposals again.
      CompletableFuture<Boolean> release = new CompletableFuture<>();
      proxy.setRules(List.of(onTokenName(reads::incrementAndGet), onTokenName(release::join)));
      try {
        String text = WatchedChains.poll(source).toString();
        assertContains(text, calls);
        assertContains(text, " ALP at once");
        assertEquals(1, reads.get());
      } finally {
        release.complete(true);
      }
    }
  }

  private static DialectProxy.Rule onTokenName(Runnable action) {
    return call -> {
      if (call.json().encode().contains("0x06fdde03")) { // The selector of name().
        action.run();
      }
      return null;
    };
  }

  /** Returns an address without code, or the native token's for index 0. */
  private static BridgeAddress tokenAt(int index) {
    return BridgeAddress.fromHex("0x" + Integer.toHexString(index).repeat(38) + "00");
  }

  /** Proposes a rate limit, and returns the call with its exact arguments. */
  private String proposeLimit(BridgeAddress token) throws Exception {
    propose(
        1,
        a.file().bridge(),
        a.bridge().setLimit(token.toHex(), b.id, BigInteger.valueOf(1500), TWO));
    return "TokenBridge.setLimit " + token.toHex() + " 31452 1500 2";
  }

  private void propose(int count) throws Exception {
    propose(count, a.file().inbox(), a.inbox().setGuardian(REFUND_TO));
  }

  private void propose(int count, BridgeAddress target, RemoteFunctionCall<?> function)
      throws Exception {
    a.setBalance(a.validator.address().toHex(), Accounts.tokens(1));
    String address = a.inbox().admin().send();
    byte[] call = Numeric.hexStringToByteArray(function.encodeFunctionCall());
    String data =
        a.client.load(Council::load, address).propose(target.toHex(), call).encodeFunctionCall();
    Wallet validator = a.wallet(a.validator);
    String last = "";
    for (int i = 0; i < count; i++) {
      last = a.client.send(validator, address, ZERO, data, 600_000);
    }
    a.client.awaitReceipt(last);
  }

  /**
   * Reads a chain's governance state, such as pauses and proposals, as a node does. The reader is
   * given no TokenBridge's address, and the first of its two RPC URLs is unreachable.
   */
  private Governance governance(SetupChain on) throws IOException {
    URI down = URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    SetupChain remote = on.id.equals(a.id) ? b : a;
    try (WatchedChain source = WatchedChains.of(on.file(), down, on.file().rpc())) {
      return WatchedChains.poll(source, remote.file().id());
    }
  }

  private JsonObject assertBalanced(Map<String, String> inFlight) {
    JsonObject report = bridge.audit();
    assertTrue(report.getBoolean("ok"), report::encodePrettily);
    assertEquals(inFlight, inFlight(token(report)));
    return token(report);
  }

  private void assertAuditPrints(int exitCode, String... parts) {
    assertContains(mallard(bridge.auditCommand()).expect(exitCode).out(), parts);
  }

  /** Returns the audit report's item for chain A's native token. */
  private static JsonObject token(JsonObject report) {
    return report.getJsonArray("tokens").getJsonObject(0);
  }

  /** Returns a token's non-zero in-flight amounts, by kind. */
  private static Map<String, String> inFlight(JsonObject token) {
    Map<String, String> kinds = new TreeMap<>();
    token
        .getJsonObject("inFlight")
        .forEach(kind -> kinds.put(kind.getKey(), (String) kind.getValue()));
    kinds.values().removeIf("0"::equals);
    return kinds;
  }
}
