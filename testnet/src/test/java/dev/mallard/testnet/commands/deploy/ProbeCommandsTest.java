package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.family.DialectBridge.A;
import static dev.mallard.testnet.family.DialectBridge.B;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.server.DialectRules.BFT_HEADERS;
import static dev.mallard.testnet.harness.server.DialectRules.NO_FINALIZED_TAG;
import static dev.mallard.testnet.harness.server.DialectRules.http;
import static dev.mallard.testnet.harness.server.DialectRules.rangeOver;
import static dev.mallard.testnet.harness.server.DialectRules.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.testnet.family.DialectBridge;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests what {@code mallard probe} detects, and that commands spend nothing on a chain that fails
 * the probe.
 */
@Tag("system")
final class ProbeCommandsTest {
  @AutoClose private DialectBridge bridge;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    bridge = new DialectBridge(folder);
  }

  private String[] probe(String... flags) {
    return words("probe", "--rpc", bridge.proxy().url(), flags);
  }

  private void assertRefused(int exitCode, String reason, String... command) throws IOException {
    long before = bridge.transactionsOnB();
    mallard(command).expect(exitCode, reason);
    assertEquals(before, bridge.transactionsOnB());
  }

  @ParameterizedTest
  @CsvSource({
    "berlin, istanbul, 30000000",
    "london, london, 30000000",
    "shanghai, shanghai, 30000000",
    "prague, cancun, 30000000",
    "osaka, cancun, 16777216"
  })
  void detectsTheProfile(String hardfork, String version, long gas) throws Exception {
    bridge.startChains(
        List.of("--hardfork=" + hardfork),
        List.of(
            result("web3_clientVersion", "Odd\u001b[2J"),
            http(call -> call.batchSize() > 10, 400, "no"),
            http(rangeOver(10), 400, "no")));
    bridge.mine(B, 39);
    String output = mallard(probe()).succeeds().text().replaceAll(" +", " ");
    for (String row :
        List.of(
            "(Odd [2J)",
            "finality node",
            "evm-version " + version,
            "transaction-gas-max " + gas,
            "batch-calls-max 8 ",
            "log-range-blocks-max 10 ",
            "can be bridged")) {
      assertTrue(output.contains(row), row + " in " + output);
    }
  }

  @Test
  void oneFailedBatchDoesNotLowerTheLimit() throws Exception {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    bridge.startChains(
        List.of(),
        List.of(http(call -> call.batchSize() == 64 && isFirst.getAndSet(false), 400, "no")));

    String output = mallard(probe()).succeeds().text().replaceAll(" +", " ");

    assertFalse(isFirst.get());
    assertContains(output, "batch-calls-max 64 ");
  }

  @Test
  void oneGatewayErrorDoesNotLowerTheSizeLimit() throws Exception {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    bridge.startChains(
        List.of(),
        List.of(
            http(call -> call.is("web3_clientVersion") && isFirst.getAndSet(false), 502, "no"),
            NO_FINALIZED_TAG,
            BFT_HEADERS));

    String output = mallard(probe()).succeeds().text().replaceAll(" +", " ");

    assertFalse(isFirst.get());
    assertContains(output, "finality instant", "transaction-bytes-max 131072 ");
  }

  @Test
  void finalityIsNeverGuessed() throws Exception {
    bridge.startChains(
        List.of(), List.of(NO_FINALIZED_TAG, result("web3_clientVersion", "besu/v25.1.0")));
    assertRefused(1, "--finality instant", probe());
    assertRefused(1, "--finality instant", bridge.deploy(B));
    assertFalse(Files.exists(bridge.file(B)));

    mallard(bridge.deploy(B, "--finality=instant", "--profile=tip-wei-min=7")).succeeds();
    mallard(bridge.deploy(A)).succeeds();
    assertEquals(
        Map.of(),
        ChainFile.read(bridge.file(A)).profile().settings(),
        "released programs read this file");
    bridge.init(B);
    for (Path file : List.of(bridge.file(B), bridge.config(B))) {
      String text = Files.readString(file);
      assertContains(text, "finality = \"instant\"\ntip-wei-min = 7\n");
      Files.writeString(file, text.replace("finality = \"instant\"", ""));
    }
    assertRefused(1, "--finality instant", bridge.connect());

    // The probe infers instant finality from BFT block headers, but a running node does not. The
    // commands must therefore refuse a node.toml that lacks the finality setting.
    bridge.proxy().setRules(List.of(NO_FINALIZED_TAG, BFT_HEADERS));
    assertRefused(1, "below [chain] in node.toml", bridge.join(B));
    assertRefused(1, "fails the probe", "check", "--live", "--config=" + bridge.config(B));
  }

  @Test
  void overridesThatContradictTheChainAreRefused() throws Exception {
    DialectProxy.Rule lagging =
        call -> {
          if (call.params().contains("finalized")) {
            call.params().set(0, "0x1");
          }
          return null;
        };
    bridge.startChains(List.of("--hardfork=london"), List.of(lagging));
    bridge.mine(B, 3);
    assertRefused(1, "finality is not instant here", bridge.deploy(B, "--finality=instant"));
    assertRefused(1, "runs only london", bridge.deploy(B, "--profile=evm-version=cancun"));
    assertRefused(2, "write \"node\" or \"instant\"", bridge.deploy(B, "--finality=fast"));
    assertRefused(2, "is not one of", probe("--profile=tip=1"));
    assertRefused(
        2, "at or below fee-wei-max", probe("--profile=tip-wei-min=2", "--profile=fee-wei-max=1"));
    assertRefused(2, "expected a URL", "probe", "--rpc=localhost:8545");
  }

  @Test
  void aChainWithSmallBlocksIsRefused() throws Exception {
    bridge.startChains(List.of("--gas-limit=4700000"), List.of());
    assertRefused(1, "cannot be bridged", probe());
    assertRefused(
        1, "Nothing was sent", bridge.deploy(B, "--profile=transaction-gas-max=30000000"));
  }
}
