package dev.mallard.testnet.commands.governance;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Hash;
import org.web3j.crypto.TransactionDecoder;

/** Forces council commands and a node that delivers with the same key to take the same nonces. */
@Tag("system")
final class CouncilBesideNodeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path temp;
  @AutoClose private ChainClient chain;
  @AutoClose private DialectProxy proxy;
  private NetworkFolder folder;
  private String account;
  private String options;

  @BeforeEach
  void start() {
    folder = new NetworkFolder(temp.resolve("net"));
    mallard("testnet up --stakes=1/1", "--dir=" + folder.root()).succeeds();
  }

  @AfterEach
  void stop() {
    mallard("testnet down", "--dir=" + folder.root()).succeeds();
  }

  @Test
  void votesAreRecordedOnceAndEveryTransferArrives() throws Exception {
    NetworkState state = LocalNetwork.view(folder).state();
    Council council = connect(state.sides().getLast());
    BigInteger id = callView(council.count()).add(BigInteger.ONE);

    runAndLoseNonce("propose StakeRegistry.admit 0x" + "11".repeat(20) + " true");
    assertEquals(id, callView(council.count()));

    runAndReplaceDelivery("approve --not " + id);
    assertFalse(callView(council.agrees(id, account)));

    runAndLoseNonce("approve " + id);
    assertTrue(callView(council.agrees(id, account)));

    BigInteger readyAt = callView(council.proposal(id)).readyAt;
    waitForProcess(
        "the timelock to end", TIMEOUT, () -> ChainTime.newest(chain).compareTo(readyAt) >= 0);
    runAndLoseNonce("approve " + id);
    assertTrue(callView(council.proposal(id)).isMade);

    try (TokenBridgeClient client = TokenBridgeClient.open(state)) {
      waitForProcess(
          "all four transfers to arrive",
          TIMEOUT,
          () -> client.supplies().getFirst().wrapped().equals(Accounts.tokens(4)));
    }
  }

  /**
   * Routes the commands' RPC requests through a proxy, gives the commands a higher tip than the
   * node pays, and returns the council contract.
   */
  private Council connect(NetworkState.Side side) throws IOException {
    ChainFile file = ChainFile.read(folder.chainFile(side.chainId()));
    chain = ChainClient.connect(file);
    proxy = new DialectProxy(file.rpc());
    ChainFile proxied =
        file.withRpc(URI.create(proxy.url()))
            .with(ChainProfile.NONE.with(ProfileKey.TIP_WEI_MIN, 50_000_000_000L));
    Path toml = Files.writeString(temp.resolve("proxied.toml"), proxied.toToml());
    NetworkState.Node node = side.nodes().getFirst();
    account = node.key();
    Path key = folder.node(node.process().name()).resolve("bridge-key.json");
    options = " --yes --chain " + toml + " --key " + key;
    return chain.load(
        Council::load, callView(chain.load(Outbox::load, file.outbox().toHex()).admin()));
  }

  /** The pool seems to accept the command's transaction, but the node's is mined in its place. */
  private void runAndLoseNonce(String command) {
    AtomicReference<BigInteger> lost = new AtomicReference<>();
    proxy.setRules(
        List.of(call -> {
          if (!call.is("eth_sendRawTransaction")) {
            return null;
          }
          String raw = call.params().getString(0);
          BigInteger nonce = TransactionDecoder.decode(raw).getNonce();
          if (lost.compareAndSet(null, nonce)) {
            transfer();
          }
          return nonce.equals(lost.get()) ? JsonObject.of("result", Hash.sha3(raw)) : null;
        }));
    council(command).prints("another program used nonce");
  }

  /** The command does not see the node's pooled delivery, and replaces it. */
  private void runAndReplaceDelivery(String command) throws IOException {
    chain.node().order("evm_setIntervalMining", 0);
    chain.node().order("evm_mine"); // Otherwise anvil suggests the last command's tip to the node.
    BigInteger nonce = chain.nonce(account);
    transfer();
    waitForProcess("a pooled delivery", TIMEOUT, () -> chain.nonce(account).compareTo(nonce) > 0);
    proxy.setRules(
        List.of(call -> {
          if (call.is("eth_getTransactionCount") && call.params().contains("pending")) {
            return JsonObject.of("result", "0x" + nonce.toString(16));
          }
          JsonObject response = call.forward();
          if (call.is("eth_sendRawTransaction")) {
            chain.node().order("evm_setIntervalMining", 1);
          }
          return response;
        }));
    council(command).omits("another program");
  }

  private void transfer() {
    mallard("transfer --amount=1", "--dir=" + folder.root()).succeeds();
  }

  private Result council(String command) {
    return mallard("council " + command + options).succeeds();
  }
}
