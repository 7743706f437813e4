package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.config.NodeConfig;
import dev.mallard.fixture.Waiter;
import dev.mallard.node.MallardNode;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.ValidatorHomes;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.server.MeteredAlgod;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which requests a whole node sends to its algod, and what the node does once that algod has
 * pruned the block of a deposit.
 */
@Tag("clients")
final class AlgorandNodeOperationTest {
  private static final Duration ROUND = Duration.ofMillis(2_800);

  /**
   * The number of blocks in two minutes. That time is a multiple of the interval of each of a
   * node's periodic reads.
   */
  private static final int IDLE_BLOCKS = 43;

  private final List<AutoCloseable> started = new ArrayList<>();
  private DevAlgod algod;
  private MeteredAlgod proxy;
  private SetupChain evm;
  private AlgorandSetupChain algorand;
  private Path config;
  private Path chainFile;
  private MallardNode node;
  private NodeApi api;

  @BeforeEach
  void start(@TempDir Path temp) throws Exception {
    algod = AlgorandSetupChain.startAlgod(temp.resolve("algod"));
    started.add(algod);
    proxy = new MeteredAlgod(algod.http());
    started.add(proxy);
    evm = new SetupChain(temp, 31_452, 0);
    started.add(evm);
    algorand = new AlgorandSetupChain(algod, temp, 4_160, 0);
    mallard(evm.deployCommand()).succeeds();
    AlgorandChainFile proxied = algorand.chain.file().withRpc(proxy.url());
    chainFile = temp.resolve("proxied.toml");
    proxied.write(chainFile);
    ValidatorHomes.join(temp.resolve("algorand"), proxied, evm.file());
    config = temp.resolve("algorand").resolve("node.toml");
    NodeConfig onEvm = ValidatorHomes.join(temp.resolve("evm"), evm.file(), algorand.chain.file());
    mallard(
            Choices.complete(
                words(
                    "connect",
                    evm.path,
                    algorand.path,
                    "--key",
                    evm.key,
                    "--coin-value=10000",
                    "--yes")))
        .succeeds();
    started.add(MallardNode.start(onEvm));
    startNode();
    started.add(() -> node.close());
    await(api::isReady);
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable part : started.reversed()) {
      part.close();
    }
  }

  @Test
  void anIdleNodeMakesAtMost150000RequestsADay() throws IOException {
    passRounds(2);
    proxy.takeCounts();
    long start = System.nanoTime();
    passRounds(IDLE_BLOCKS);
    Map<String, Integer> counts = proxy.takeCounts();
    // On a loaded machine the blocks take longer, and so more periodic reads fall between them.
    Duration elapsed = Duration.ofNanos(System.nanoTime() - start);

    long daily =
        counts.values().stream().mapToLong(Integer::longValue).sum()
            * Duration.ofDays(1).toMillis()
            / elapsed.toMillis();
    String report = daily + " requests a day; in " + IDLE_BLOCKS + " blocks: " + counts;
    System.out.println(report);
    assertTrue(daily <= 150_000, report);
    assertTrue(counts.getOrDefault("/v2/blocks/*", 0) >= IDLE_BLOCKS - 1, report);
  }

  @Test
  @Tag("CATCH-2")
  void aPrunedDepositIsOverdueUntilAnArchivalAlgodIsAdded() throws Exception {
    node.close();
    transfer("--yes");
    algod.makeBlock();
    proxy.oldestBlock = algod.client().status().lastRound();
    algod.advanceTime(Duration.ofMinutes(47));

    transfer("--dry-run").prints("is overdue after 47 minutes").omits("not checked for overdue");
    mallard("check --live", "--config=" + config)
        .prints("FAIL  algod history", "MaxBlockHistoryLookback");
    // The destination's nodes have not received the message, so their quotes can use only what the
    // two chains show.
    ChainDescriptor source = Families.read(chainFile);
    ChainDescriptor destination = Families.read(evm.path);
    try (ChainGuide guide = ChainGuide.open(List.of(source, destination))) {
      TransferRequest request =
          TransferRequest.of(source.id(), destination.id(), BridgeAddress.ZERO, BigInteger.ONE);
      Waiter.waitForProcess(
          () -> "a quote to warn of the deposit",
          Duration.ofSeconds(20),
          Duration.ofSeconds(1),
          () ->
              guide.quote(request).warnings().stream()
                  .anyMatch(warning -> warning.code().equals("overdue")));
    }
    startNode();
    String quote = "/v1/quote?from=4160&to=31452&gas=100000";
    await(() -> !api.read("/v1/status").path("overdue").isEmpty());
    assertEquals(1, Collections.frequency(api.read(quote).findValuesAsString("code"), "overdue"));
    assertContains(
        api.statusText().orElseThrow(),
        "add an archival node that still has these entries to chain.algod-urls");

    node.close();
    String pruning = "algod-urls = [\"" + proxy.url() + "\"";
    String archival = ", \"" + algorand.chain.file().rpc() + "\"";
    Files.writeString(config, Files.readString(config).replace(pruning, pruning + archival));
    startNode();
    await(() -> !transfer("--dry-run").text().contains("overdue"));
    assertEquals(List.of(), api.read("/v1/status").path("overdue").valueStream().toList());
  }

  private Result transfer(String option) {
    return mallard(
            "transfer",
            "--chain=" + chainFile,
            "--chain=" + evm.path,
            "--from=4160",
            "--to=31452",
            "--amount=1",
            "--key=" + algorand.key,
            option)
        .succeeds();
  }

  private void startNode() throws Exception {
    NodeConfig read = ValidatorNode.readConfig(config, Map.of());
    node = MallardNode.start(read);
    api = NodeApi.of(read.api());
  }

  /** Makes blocks at the pace of a public network. */
  private void passRounds(int rounds) throws IOException {
    long due = System.nanoTime();
    for (int i = 0; i < rounds; i++) {
      algod.makeBlock();
      due += ROUND.toNanos();
      while (System.nanoTime() - due < 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
    }
  }

  /** Makes blocks on both chains until the condition holds. */
  private void await(Callable<Boolean> condition) {
    Waiter.waitForProcess(
        () -> api.statusText().toString(),
        Duration.ofMinutes(2),
        Duration.ofSeconds(1),
        () -> {
          algod.makeBlock();
          evm.mine(1);
          return condition.call();
        });
  }
}
