package dev.mallard.testnet.commands.audit;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.TestBridge.HOLDER;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.audit.StreamCheck;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code audit} and {@code transfer} after a reorg on a chain that is configured with instant
 * finality.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReplacedBlocksTest {
  private static final String OTHER_BLOCK = "names another block";
  private static final String HALT = "finalized block 9 was replaced";

  @AutoClose private TestBridge bridge;
  private SetupChain a;
  private SetupChain b;
  @AutoClose private StubHttpServer node;
  private volatile String status = "";

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    bridge = new TestBridge(temp, 2, "--finality=instant");
    a = bridge.a;
    b = bridge.b;
    node =
        StubHttpServer.start(
            "/v1/status",
            exchange -> {
              try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(status.getBytes(StandardCharsets.UTF_8));
              }
            });
  }

  @BeforeEach
  void reset() throws IOException {
    bridge.restore();
  }

  /**
   * A reorg on chain A removes two transfers that chain B has already executed. {@code others} is
   * the number of new transfers that chain A sends afterwards.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3})
  void detectsExecutedEntriesThatTheSourceLost(int others) throws Exception {
    String fork = a.snapshot();
    bridge.transfer(a, 100, HOLDER);
    bridge.transfer(a, 200, HOLDER);
    bridge.relayAsNodesDo(a, 1);
    a.revert(fork);
    for (int i = 0; i < others; i++) {
      bridge.transfer(a, 150, HOLDER);
    }

    assertDepositIsRefused("a reorg of finalized blocks on chain " + a.id);
    mallard(bridge.auditCommand()).fails("DIFFERS", "a reorg of finalized blocks");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void detectsTheSameEntriesInReplacedBlocks(int blocksLater) throws Exception {
    replaceTheBlockOfADeliveredTransfer(a, blocksLater);

    assertDepositIsRefused(OTHER_BLOCK);
    mallard(bridge.auditCommand()).fails("MISMATCH: chain " + a.id, OTHER_BLOCK);
    mallard(transfer(a, "--sender", HOLDER, "--recipient", HOLDER)).fails(OTHER_BLOCK);
  }

  @Test
  void onlyAReorgInItsOwnStreamStopsAReturn() throws Exception {
    replaceTheBlockOfADeliveredTransfer(a, 0);

    String[] back = transfer(b, "--key", b.key, "--yes", "--token", bridge.token(b));
    mallard(back).succeeds(OTHER_BLOCK, "sent " + b.id + "-" + a.id);
    reportHalt(b, HALT, "reorg");
    mallard(transfer(b, "--key", b.key, "--yes", "--token", bridge.token(b), "--node", nodeUrl()))
        .fails(HALT);

    reset();
    assertDepositIsRefused(HALT, "--node", nodeUrl());
  }

  @Test
  void aReturnIntoAStreamWithReplacedBlocksIsRefused() throws Exception {
    bridge.transfer(a, 1_000, HOLDER);
    bridge.relayAsNodesDo(a, 1);
    replaceTheBlockOfADeliveredTransfer(b, 0);

    long block = b.rpc.blockNumber();
    String[] back = transfer(b, "--key", b.key, "--yes", "--token", bridge.token(b));
    mallard(back).fails(OTHER_BLOCK, "The tokens may never arrive");
    assertEquals(block, b.rpc.blockNumber(), "no transaction was sent");

    // A holder does not choose the RPCs that a node reads, so a node's quote shows the finding only
    // as a warning and does not refuse the transfer.
    try (ChainGuide guide = ChainGuide.open(List.of(a.file(), b.file()))) {
      TransferRequest exit =
          TransferRequest.of(
              b.file().id(), a.file().id(), BridgeAddress.fromHex(bridge.token(b)), BigInteger.ONE);
      assertFalse(guide.quote(exit).warnings().stream().anyMatch(Finding::fails));
    }
    mallard(
            transfer(
                b, "--key", b.key, "--yes", "--token", bridge.token(b), "--accept=stream-diverged"))
        .succeeds();
  }

  @Test
  void haltWithoutAReorgOnlyWarns() {
    reportHalt(a, "the disk is full", "error");
    mallard(deposit("--node", nodeUrl())).succeeds("the disk is full", "sent " + a.id);
    mallard(bridge.auditCommand("--node", nodeUrl())).succeeds("Warning: the node at");
  }

  @Test
  void onlyNodesKnowOfAReorgAfterTheLastDelivery() throws Exception {
    String fork = a.snapshot();
    bridge.transfer(a, 100, HOLDER);
    a.revert(fork);
    mallard(bridge.auditCommand("--json"))
        .succeeds()
        .hasItem("/chainsWithoutNodeStatus", "=" + a.id);

    reportHalt(a, HALT, null);
    assertDepositIsRefused(HALT, "--node", nodeUrl());
    reportHalt(a, HALT + "\u001b[2J", "reorg");
    assertDepositIsRefused(HALT + "?[2J", "--node", nodeUrl());
    mallard(bridge.auditCommand("--node", nodeUrl())).fails("MISMATCH", HALT);

    reportHalt(a, "", null);
    mallard(bridge.auditCommand("--node", nodeUrl(), "--json"))
        .succeeds()
        .has("/chainsWithoutNodeStatus=[" + b.id + "]");
    mallard(deposit("--node", nodeUrl())).succeeds();

    status = "<html>";
    assertDepositIsRefused("returned no status", "--node", nodeUrl());
    mallard(deposit("--node", nodeUrl(), "--accept", "stream-unchecked")).succeeds();
    mallard(bridge.auditCommand("--node", nodeUrl())).succeeds("Warning: the node at");
  }

  @Test
  void anySplitOfABlockIntoBundlesIsRecognized() throws Exception {
    bridge.transfer(a, 100, HOLDER);
    bridge.sendInOneBlock(3);
    for (int entries = 1; entries <= 3; entries++) {
      String before = b.snapshot();
      bridge.relayAsNodesDo(a, entries);
      mallard(bridge.auditCommand()).succeeds().omits("not checked for a reorg");
      b.revert(before);
    }
  }

  @Test
  void aBundleThatALaterValidatorSetSignedIsRecognized() throws Exception {
    a.endEpoch();
    bridge.relayAsNodesDo(a, 1);
    bridge.transfer(a, 100, HOLDER);
    bridge.relayAsNodesDo(a, 1, Epoch.FIRST);

    assertEquals(2, b.inbox().stream(a.id).send().component3().intValueExact());
    mallard(bridge.auditCommand()).succeeds().omits("not checked for a reorg");
  }

  @Test
  void anRpcThatLacksTheDeliveryIsAWarning(@TempDir Path temp) throws Exception {
    bridge.transfer(a, 100, HOLDER);
    bridge.relayAsNodesDo(a, 1);
    try (DialectProxy proxy = new DialectProxy(b.file().rpc())) {
      proxy.setRules(List.of(DialectRules.lacks("eth_getTransactionByHash")));
      Path file = temp.resolve("b.toml");
      Files.writeString(file, b.file().withRpc(URI.create(proxy.url())).toToml());

      mallard("audit", a.path, file).succeeds("not checked for a reorg");
      mallard(
              "transfer --amount=0.001",
              "--chain=" + a.path,
              "--chain=" + file,
              "--key",
              a.key,
              "--yes")
          .succeeds("not checked for a reorg");
    }
  }

  /**
   * The check searches backwards for the previous entry, in ranges of blocks. The values of {@code
   * gap}, a number of empty blocks, put that entry on each side of a boundary between two ranges.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 7, 8})
  void theCheckFetchesNeitherOldEntriesNorTheCodeAgain(int gap) throws Exception {
    bridge.transfer(a, 100, HOLDER);
    long old = a.rpc.blockNumber();
    a.mine(80);
    bridge.transfer(a, 100, HOLDER);
    a.mine(gap);
    bridge.transfer(a, 100, HOLDER);
    bridge.relayAsNodesDo(a, 1);
    bridge.transfer(a, 100, HOLDER);
    String oldLog = "\"blockNumber\":\"0x" + Long.toHexString(old) + '"';
    List<JsonObject> needless = new CopyOnWriteArrayList<>();
    try (DialectProxy proxy = new DialectProxy(a.file().rpc());
        EvmDeployment source =
            EvmDeployment.open(
                a.file().withRpc(URI.create(proxy.url())), Access.COMMAND, EarlierRuns.NONE);
        EvmDeployment destination =
            EvmDeployment.open(b.file(), Access.COMMAND, EarlierRuns.NONE)) {
      proxy.setRules(
          List.of(call -> {
            JsonObject response = call.forward();
            if (call.is("eth_getCode") || response.encode().contains(oldLog)) {
              needless.add(call.json());
            }
            return response;
          }));

      assertEquals(Optional.empty(), new StreamCheck(source, destination).run());
      assertEquals(List.of(), needless);
    }
  }

  private void replaceTheBlockOfADeliveredTransfer(SetupChain from, int blocksLater)
      throws Exception {
    String fork = from.snapshot();
    bridge.transfer(from, 100, HOLDER);
    bridge.relayAsNodesDo(from, 1);
    mallard(bridge.auditCommand()).succeeds();
    var certified = from.rpc.block("latest").orElseThrow();

    from.revert(fork);
    from.mine(blocksLater);
    from.rpc.order("evm_setNextBlockTimestamp", certified.timestampSeconds() + 30);
    bridge.transfer(from, 100, HOLDER);
    assertNotEquals(certified.ref().hash(), from.rpc.block("latest").orElseThrow().ref().hash());
    SetupChain to = bridge.other(from);
    assertArrayEquals(
        from.outbox().stream(to.id).send().component2(),
        to.inbox().stream(from.id).send().component4());
  }

  private void assertDepositIsRefused(String reason, String... options) throws IOException {
    long block = a.rpc.blockNumber();
    mallard(deposit(options)).fails(reason);
    assertEquals(block, a.rpc.blockNumber(), "no transaction was sent");
  }

  private String[] deposit(String... options) {
    return transfer(a, words("--key", a.key, "--yes", options));
  }

  private String[] transfer(SetupChain from, String... options) {
    List<String> files = List.of("--chain=" + a.path, "--chain=" + b.path);
    return words("transfer --amount=0.00000000000000001", files, "--from=" + from.id, options);
  }

  /**
   * Makes the fake node report the stream from {@code source} as halted for the given reason, or as
   * running if the reason is empty.
   */
  private void reportHalt(SetupChain source, String halted, String code) {
    String id = source.id + "-" + bridge.other(source).id;
    JsonObject stream = JsonObject.of("id", id, "side", "source", "halted", halted);
    if (code != null) {
      stream.put("haltCode", code);
    }
    status = JsonObject.of("streams", List.of(stream)).encode();
  }

  private String nodeUrl() {
    return node.url();
  }
}
