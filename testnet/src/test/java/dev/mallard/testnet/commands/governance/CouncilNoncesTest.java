package dev.mallard.testnet.commands.governance;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Council;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests council commands whose nonce another program takes, as the validator's node can. */
@Tag("system")
@Timeout(90)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CouncilNoncesTest {
  private static final String PROPOSE =
      "propose StakeRegistry.admit 0x" + "11".repeat(20) + " true";

  @AutoClose private NodelessNetwork network;
  @AutoClose private ChainClient chain;
  @AutoClose private DialectProxy proxy;
  private Council council;
  private String account;
  private String options;

  @BeforeAll
  void start(@TempDir Path temp) throws IOException {
    network = new NodelessNetwork(temp, 91, 30);
    network.sendHeartbeats();
    ChainFile file = ChainFile.read(network.folder().chainFile(91));
    chain = ChainClient.connect(file);
    proxy = new DialectProxy(file.rpc());
    council =
        chain.load(
            Council::load, callView(chain.load(Outbox::load, file.outbox().toHex()).admin()));
    Path key = network.folder().node("node-91-0").resolve("bridge-key.json");
    account = network.state().sides().getFirst().nodes().getFirst().key();
    chain.node().order("anvil_impersonateAccount", account);
    Path toml =
        Files.writeString(temp.resolve("a.toml"), file.withRpc(URI.create(proxy.url())).toToml());
    options = " --yes --chain " + toml + " --key " + key;
  }

  @BeforeEach
  void reset() {
    proxy.setRules(List.of());
  }

  @Test
  void aNonceThatWasUsedSinceThePlanIsSkipped() throws IOException {
    BigInteger id = propose();
    takeNonces("eth_estimateGas", 1, /* isFinal= */ true);
    mallard(command("approve --not " + id)).succeeds().omits("another program");
    assertFalse(callView(council.agrees(id, account)));
  }

  @Test
  void aVoteAndAnExecutionAreSentAgainBeforeFinality() throws IOException {
    BigInteger id = propose();
    mallard(command("approve --not " + id)).succeeds();
    takeNonces("eth_sendRawTransaction", 2, /* isFinal= */ false);
    mallard(command("approve " + id)).succeeds("another program used nonce");
    assertTrue(callView(council.agrees(id, account)));
    network.advanceTime(0, Duration.ofSeconds(11));
    takeNonces("eth_sendRawTransaction", 1, /* isFinal= */ false);
    mallard(command("approve " + id)).succeeds();
    assertTrue(callView(council.proposal(id)).isMade);
  }

  @Test
  void aProposalThatLosesItsNonceIsMadeOnce() throws IOException {
    BigInteger id = callView(council.count()).add(BigInteger.ONE);
    takeNonces("eth_sendRawTransaction", 2, /* isFinal= */ true);
    mallard(command(PROPOSE)).succeeds("as proposal " + id);
    assertEquals(id, callView(council.count()));
  }

  @Test
  void aCommandFailsAfterEightLostNonces() throws IOException {
    BigInteger id = propose();
    takeNonces("eth_sendRawTransaction", 8, /* isFinal= */ true);
    mallard(command("approve --not " + id)).fails("another program");
    assertTrue(callView(council.agrees(id, account)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"propose", "approve --not ", "approve "})
  void aReceiptIsNoSuccessUntilTheCouncilShowsItsEffect(String action) throws IOException {
    BigInteger id = propose();
    network.advanceTime(0, Duration.ofSeconds(11));
    String before = "0x" + Long.toHexString(chain.latestBlock());
    AtomicBoolean isSent = new AtomicBoolean();
    AtomicInteger staleReads = new AtomicInteger();
    proxy.setRules(
        List.of(call -> {
          isSent.compareAndSet(false, call.is("eth_sendRawTransaction"));
          return isSent.get() && call.is("eth_call") && staleReads.incrementAndGet() <= 5
              ? call.request("eth_call", call.params().getValue(0), before)
              : null;
        }));
    mallard(command(action.equals("propose") ? PROPOSE : action + id)).succeeds();
    assertTrue(staleReads.get() > 5, "the command has not read the new state");
  }

  @Test
  void anInterruptedProposalIsNotRepeatedEvenIfItsReceiptIsPruned() throws IOException {
    BigInteger id = callView(council.count()).add(BigInteger.ONE);
    Thread command = Thread.currentThread();
    AtomicBoolean isInterrupted = new AtomicBoolean();
    proxy.setRules(
        List.of(call -> {
          JsonObject response = call.forward();
          // A second interrupt could arrive after the command has ended.
          if (call.is("eth_sendRawTransaction") && !isInterrupted.getAndSet(true)) {
            chain.awaitReceipt(response.getString("result"));
            command.interrupt();
          }
          return response;
        }));
    mallard(command(PROPOSE)).fails("unconfirmed");
    boolean _ = Thread.interrupted();
    AtomicBoolean isSent = new AtomicBoolean();
    proxy.setRules(
        List.of(call -> {
          isSent.compareAndSet(false, call.is("eth_sendRawTransaction"));
          return call.is("eth_getTransactionByHash") && !isSent.get()
              ? new JsonObject().putNull("result")
              : null;
        }));
    mallard(command(PROPOSE)).succeeds();
    assertEquals(id, callView(council.count()));
  }

  private BigInteger propose() throws IOException {
    mallard(command(PROPOSE)).succeeds();
    return callView(council.count());
  }

  /**
   * Uses up the account's nonce, by mining another transaction of that account, just before each of
   * the next {@code times} requests for {@code method}.
   */
  private void takeNonces(String method, int times, boolean isFinal) {
    AtomicInteger left = new AtomicInteger(times);
    proxy.setRules(
        List.of(call -> {
          if (call.is(method) && left.getAndDecrement() > 0) {
            chain.awaitReceipt(
                chain.node().ask("eth_sendTransaction", Map.of("from", account, "to", account)));
            if (isFinal) {
              chain.node().order("anvil_mine", 3);
            }
          }
          return null;
        }));
  }

  private String[] command(String words) {
    return ("council " + words + options).split(" ");
  }
}
