package dev.mallard.testnet.family;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.Result.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.fixture.RawAmounts;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.chain.QbftNodeKey;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectProxy.SentTransaction;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.json.JsonMapper;

/** Bridges four real Besu validators with anvil. */
@Tag("clients")
final class BesuNetworkTest {
  private static final long CHAIN = 51_001;

  /** Besu's default minimum gas price, and the base fee of the idle chain, in wei. */
  private static final long PRICE_MIN = 1000;

  private static final long BASE_FEE = 7;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path temp = Path.of("");

  private NetworkFolder folder() {
    return new NetworkFolder(temp.resolve("network"));
  }

  private String dir() {
    return "--dir=" + folder().root();
  }

  @AfterEach
  void stopNetwork() throws IOException {
    if (Files.exists(folder().stateFile())) {
      LocalNetwork.view(folder()).close();
    }
  }

  @Test
  void theDemoPassesAndTheBridgeFollowsTheVotes() throws IOException {
    Path json = temp.resolve("demo.json");
    RawAmounts.assertNone(
        mallard("demo --chains=besu,evm --halt=5 --keep", "--json=" + json, dir())
            .succeeds()
            .text());

    assertHas(
        JsonMapper.shared().readTree(json),
        "/transfers/lost=0",
        "/transfers/duplicated=0",
        "/caughtUp=['node-51001-0','node-31338-0']");
    assertValidators(1, 2, 3, 4);
    mallard("audit", chainFile(CHAIN), chainFile(31_338), "--json")
        .succeeds()
        .has("/chains/0/validatorSource/source='qbft_headers'");

    mallard("testnet stake node-51001-1 2", dir()).fails("a stake of 1");
    mallard("testnet stake node-51001-1 0", dir()).succeeds();
    mallard("testnet stake node-51001-2 0", dir()).fails("at least 3");
    assertValidators(2, 3, 4);
    mallard("testnet stake node-51001-1 1", dir()).succeeds();
    assertValidators(1, 2, 3, 4);
  }

  private String chainFile(long chain) {
    return folder().chainFile(chain).toString();
  }

  private void assertValidators(Integer... chainNodes) throws IOException {
    Side besu = LocalNetwork.view(folder()).state().side(CHAIN);
    assertEquals(
        Stream.of(chainNodes)
            .map(index -> new QbftNodeKey(index).address())
            .collect(Collectors.toSet()),
        new EvmNode(URI.create(besu.rpcUrl())).qbftValidators().orElseThrow());
  }

  @Test
  void commandsAndNodesPayTheMinimumPriceBehindANonValidator() throws IOException {
    mallard("testnet up --chains=besu,evm --stakes=1,1,1,1/1", dir()).succeeds();
    LocalNetwork network = LocalNetwork.view(folder());
    URI nonValidator = addNodeWithoutWeb3(network);
    List<SentTransaction> offers = new CopyOnWriteArrayList<>();
    try (ChainClient chain = ChainClient.connect(nonValidator);
        DialectProxy recorder = new DialectProxy(nonValidator)) {
      assertThrows(IOException.class, () -> chain.node().ask("web3_clientVersion"));
      String cheap = sendAtTwiceTheBaseFee(chain);
      recorder.setRules(List.of(call -> call.sends(offers::add) ? call.forward() : null));

      Path file = temp.resolve("second.toml");
      String key = "--key=" + Accounts.keystore(temp, "admin", 10);
      mallard("deploy --stake=chain", "--rpc=" + recorder.url(), "--out=" + file, key, "--yes")
          .succeeds();
      assertEquals(ChainProfile.INSTANT, ChainFile.read(file).profile(), "no GoQuorum size limit");
      assertAllPayTheMinimum(offers);

      moveBridgeNodes(network, recorder.url());
      offers.clear();
      mallard("transfer --amount=0.001 --from=31338", "--wait", dir()).succeeds();
      mallard("transfer --amount=0.001", "--from=" + CHAIN, "--wait", dir()).succeeds();
      assertAllPayTheMinimum(offers);
      assertTrue(chain.receipt(cheap).isEmpty(), "the validators ignore a cheaper transaction");
    }
  }

  /** Adds a chain node that does not validate, and has only the APIs of Besu's tutorial. */
  private URI addNodeWithoutWeb3(LocalNetwork network) throws IOException {
    network.addChainNode(0);
    replace(folder().chains().resolve(CHAIN + "/node4/config.toml"), "\"WEB3\", ", "");
    network.restartChainNode(0, 4);
    List<ChainNode> nodes = network.state().side(CHAIN).chainNodes();
    network.await(
        "the new chain node to sync",
        () -> nodes.getLast().blockNumber().orElse(-1) >= nodes.getFirst().blockNumber().orElse(0));
    assertValidators(0, 1, 2, 3);
    return URI.create(nodes.getLast().rpcUrl());
  }

  private static String sendAtTwiceTheBaseFee(ChainClient chain) throws IOException {
    Credentials sender = Wallet.testCredentials(11);
    RawTransaction cheap =
        RawTransaction.createEtherTransaction(
            CHAIN,
            BigInteger.ZERO,
            BigInteger.valueOf(21_000),
            sender.getAddress(),
            BigInteger.ONE,
            BigInteger.ZERO,
            BigInteger.valueOf(2 * BASE_FEE));
    String signed = Numeric.toHexString(TransactionEncoder.signMessage(cheap, sender));
    return chain.node().ask("eth_sendRawTransaction", signed);
  }

  /** Restarts the Besu chain's bridge nodes on another RPC, and waits until they are ready. */
  private static void moveBridgeNodes(LocalNetwork network, String rpcUrl) throws IOException {
    Side besu = network.state().side(CHAIN);
    for (Node node : besu.nodes()) {
      replace(Path.of(node.config()), besu.chainNodeOf(node.index()).rpcUrl(), rpcUrl);
      network.restartNode(0, node.index());
    }
    network.await(
        "the nodes to be ready",
        () -> network.state().nodes().stream().allMatch(node -> network.api(node).isReady()));
  }

  private static void replace(Path file, String text, String replacement) throws IOException {
    String before = Files.readString(file);
    assertContains(before, text);
    Files.writeString(file, before.replace(text, replacement));
  }

  private static void assertAllPayTheMinimum(List<SentTransaction> offers) {
    assertFalse(offers.isEmpty());
    for (SentTransaction offer : offers) {
      assertTrue(Math.min(offer.feeCap(), BASE_FEE + offer.tip()) >= PRICE_MIN, offer::toString);
    }
  }
}
