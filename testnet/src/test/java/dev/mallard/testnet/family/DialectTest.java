package dev.mallard.testnet.family;

import static dev.mallard.testnet.family.DialectBridge.A;
import static dev.mallard.testnet.family.DialectBridge.B;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.server.DialectProxy.error;
import static dev.mallard.testnet.harness.server.DialectRules.BFT_HEADERS;
import static dev.mallard.testnet.harness.server.DialectRules.GWEI;
import static dev.mallard.testnet.harness.server.DialectRules.NO_FINALIZED_TAG;
import static dev.mallard.testnet.harness.server.DialectRules.chargesDataAsGas;
import static dev.mallard.testnet.harness.server.DialectRules.eachLogTwice;
import static dev.mallard.testnet.harness.server.DialectRules.every;
import static dev.mallard.testnet.harness.server.DialectRules.header;
import static dev.mallard.testnet.harness.server.DialectRules.hex;
import static dev.mallard.testnet.harness.server.DialectRules.http;
import static dev.mallard.testnet.harness.server.DialectRules.keepsLogsOf;
import static dev.mallard.testnet.harness.server.DialectRules.lacks;
import static dev.mallard.testnet.harness.server.DialectRules.losesResponses;
import static dev.mallard.testnet.harness.server.DialectRules.rangeOver;
import static dev.mallard.testnet.harness.server.DialectRules.receipt;
import static dev.mallard.testnet.harness.server.DialectRules.refuses;
import static dev.mallard.testnet.harness.server.DialectRules.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectProxy.Rule;
import dev.mallard.testnet.harness.server.DialectRules;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the bridge against emulations of various execution clients and hosted RPC providers
 * (dialects). For each, the operator's commands must set up the bridge, and a transfer must
 * complete in each direction.
 */
@Tag("system")
@Tag("daily")
final class DialectTest {
  private static final long DATA_GAS = 2_000;

  @FunctionalInterface
  interface Scenario {
    void run(DialectBridge bridge) throws IOException;
  }

  record Dialect(String name, List<Rule> rules, List<String> anvilFlags, Scenario scenario) {
    Dialect withAnvilFlags(String... flags) {
      return new Dialect(name, rules, List.of(flags), scenario);
    }

    Dialect then(Scenario more) {
      return new Dialect(name, rules, anvilFlags, more);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static Dialect dialect(String name, Rule... rules) {
    return new Dialect(name, List.of(rules), List.of(), bridge -> {});
  }

  static List<Dialect> dialects() {
    return List.of(
        dialect("Besu QBFT: no finalized tag", NO_FINALIZED_TAG, BFT_HEADERS),
        dialect(
                "GoQuorum: Berlin, no base fee, free gas, 64 KiB",
                result("web3_clientVersion", "Geth/v1.10.0-stable(quorum-v22.1.0)"),
                refuses(sent -> sent.bytes() > 65_536, "oversized data"),
                NO_FINALIZED_TAG,
                result("istanbul_getValidators", List.of("0x" + "11".repeat(20))),
                lacks("eth_maxPriorityFeePerGas"),
                result("eth_gasPrice", "0x0"),
                header("baseFeePerGas", null),
                refuses(DialectProxy.SentTransaction::isTyped, "transaction type not supported"),
                refuses(sent -> sent.feeCap() > 0, "Gas price not 0"))
            .withAnvilFlags("--hardfork=berlin", "--gas-price=0", "--base-fee=0")
            .then(bridge -> bridge.sendHeavy(9, 10_000, 8_192)),
        dialect("London EVM").withAnvilFlags("--hardfork=london"),
        dialect("Shanghai EVM").withAnvilFlags("--hardfork=shanghai"),
        dialect(
                "subnet-evm: blocks of 8M gas",
                refuses(sent -> sent.gas() > 8_000_000, "exceeds block gas limit"))
            .withAnvilFlags("--gas-limit=8000000")
            .then(bridge -> bridge.sendHeavy(4, 1_880_000, 1)),
        dialect("subnet-evm: blocks on demand", header("blockGasCost", "0x0"))
            .then(DialectTest::idleAndOneOutage),
        dialect(
            "bor: minimum tip of 25 gwei",
            result("eth_maxPriorityFeePerGas", hex(30 * GWEI)),
            refuses(sent -> sent.tip() < 25 * GWEI, "transaction gas price below minimum")),
        dialect(
                "base fee of 600 gwei",
                header("baseFeePerGas", hex(600 * GWEI)),
                refuses(
                    sent -> sent.feeCap() < 600 * GWEI, "max fee per gas less than block base fee"))
            .then(DialectTest::feeBound),
        dialect(
                "BSC: gas at 0.05 gwei",
                header("baseFeePerGas", "0x0"),
                result("eth_maxPriorityFeePerGas", hex(GWEI / 20)),
                refuses(sent -> sent.tip() > GWEI / 10, "this test refuses overpayment"))
            .withAnvilFlags("--base-fee=0", "--disable-min-priority-fee"),
        dialect("geth: pruned history", keepsLogsOf(128)).then(DialectTest::lostDisk),
        dialect("geth: pruned state while finality lags").then(DialectTest::restartWithoutState),
        dialect("Frontier: each log twice", eachLogTwice()),
        dialect("Arbitrum: data is charged as gas").then(DialectTest::dataAsGas),
        dialect("OP Stack: a data fee", receipt("l1Fee", hex(10_000_000 * GWEI)))
            .then(DialectTest::dataFee),
        dialect("hosted: 429", http(every(40, "eth_"), 429, "Too Many Requests")),
        dialect("hosted: range cap as HTTP 413", http(rangeOver(20), 413, "upgrade your plan"))
            .then(DialectTest::longDowntime),
        dialect(
            "hosted: batch cap",
            http(
                call -> call.batchSize() > 3,
                200,
                error(-32005, "Number of requests exceeds max batch size").encode())),
        dialect("hosted: 504 after taking a transaction", losesResponses())
            .then(DialectTest::paysOnce));
  }

  @ParameterizedTest
  @MethodSource("dialects")
  @Timeout(180)
  void isBridged(Dialect dialect, @TempDir Path folder) throws Exception {
    try (DialectBridge bridge = new DialectBridge(folder)) {
      bridge.startChains(dialect.anvilFlags(), dialect.rules());
      bridge.setUp();
      mallard(bridge.transfer(B, false)).succeeds();
      mallard(bridge.transfer(A, false)).succeeds();
      bridge.awaitSettled();
      dialect.scenario().run(bridge);
      bridge.awaitSettled();
      bridge.await(() -> mallard("check --live", "--config=" + bridge.config(B)).code() == 0);
    }
  }

  private static void idleAndOneOutage(DialectBridge bridge) throws IOException {
    bridge.stopEmptyBlocks();
    bridge.stop(B);
    bridge.start(B);
    bridge
        .proxy()
        .setRules(
            List.of(
                header("blockGasCost", "0x0"),
                http(every(Integer.MAX_VALUE, "eth_sendRawTransaction"), 503, "unavailable")));
    mallard(bridge.transfer(A, false)).succeeds();
  }

  private static void feeBound(DialectBridge bridge) throws IOException {
    bridge.stop(B);
    bridge.start(B, "chain.fee-wei-max=100000000000");
    mallard(bridge.transfer(A, false)).succeeds();
    bridge.await(
        () -> bridge.api(B).notReadyReason().contains("exceeds fee-wei-max = 100000000000"));
    bridge.stop(B);
    bridge.start(B);
  }

  private static void lostDisk(DialectBridge bridge) throws IOException {
    bridge.stop(B);
    bridge.mine(B, 140);
    bridge.start(B, "data-folder=new-disk");
    mallard(bridge.transfer(B, false)).succeeds();
  }

  private static void restartWithoutState(DialectBridge bridge) throws IOException {
    bridge.stop(B);
    bridge.mine(B, 140);
    bridge.proxy().setRules(List.of(DialectRules.finalityStuckOnPrunedState(130)));
    bridge.start(B);
    long before = bridge.arrivedFrom(A);
    // The node delivers at once, but --wait ends only after finality has resumed.
    CompletableFuture<String> transfer =
        CompletableFuture.supplyAsync(
            () -> mallard(bridge.transfer(A, true)).succeeds().text(), Thread::startVirtualThread);
    try {
      bridge.await(() -> transfer.isDone() || bridge.arrivedFrom(A) > before);
      bridge.await(() -> bridge.api(B).notReadyReason().contains("signs no new bundle"));
    } finally {
      bridge.proxy().setRules(List.of());
    }
    bridge.await(transfer::isDone);
    String _ = transfer.join();
  }

  private static void longDowntime(DialectBridge bridge) throws IOException {
    bridge.stop(B);
    bridge.mine(B, 100);
    mallard(bridge.transfer(B, false)).succeeds();
    bridge.start(B);
    mallard(bridge.transfer(A, true)).succeeds();
  }

  private static void dataAsGas(DialectBridge bridge) throws IOException {
    bridge.proxy().setRules(List.of(chargesDataAsGas(DATA_GAS)));
    String rpc = "--rpc=" + bridge.proxy().url();
    mallard("probe", rpc).succeeds("a plain transfer needs 301000 gas");
    String[] payment =
        bridge.withAdminKey("key", "send", rpc, "--amount=1", "--dry-run", "0x" + "5a".repeat(20));
    Matcher planned =
        Pattern.compile("plus about (\\S+)").matcher(mallard(payment).succeeds().text());
    assertTrue(planned.find());
    BigDecimal price =
        new BigDecimal(
            Long.decode(new EvmNode(URI.create(bridge.proxy().url())).ask("eth_gasPrice")));
    BigDecimal cost = price.multiply(BigDecimal.valueOf(301_000)).movePointLeft(18);
    assertTrue(
        new BigDecimal(planned.group(1)).multiply(BigDecimal.TWO).compareTo(cost) > 0,
        planned.group());
    mallard(bridge.transfer(A, true)).succeeds();
  }

  private static void dataFee(DialectBridge bridge) throws IOException {
    mallard(bridge.transfer(A, true)).succeeds();
    mallard("price", bridge.file(A), bridge.file(B), "--coin-value=1")
        .prints("include data fees", "LOSS");
    String rpc = bridge.proxy().url();
    new EvmNode(URI.create(rpc))
        .order("anvil_setCode", "0x420000000000000000000000000000000000000F", "0x00");
    mallard("probe", "--rpc=" + rpc).succeeds("charges a data fee");
  }

  private static void paysOnce(DialectBridge bridge) throws IOException {
    long before = bridge.transactionsOnB();
    String output = mallard(bridge.transfer(B, true)).succeeds().text();
    assertTrue(output.matches("(?s).*sending transaction 0x[0-9a-f]{64}.*executed.*"), output);
    assertEquals(before + 1, bridge.transactionsOnB());
  }
}
