package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a load generator's transactions are mined even if anvil wrongly queues one of them, as
 * if an earlier nonce were missing.
 */
final class StuckTransactionTest {
  private static final String RECIPIENT = "0x" + "12".repeat(20);

  @AutoClose private DevChain anvil;
  @AutoClose private DialectProxy proxy;
  @AutoClose private ChainClient chain;
  private Wallet wallet;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    anvil = DevChain.start(folder, 71, 0, 1);
    proxy = new DialectProxy(anvil.rpcUrl());
    chain = ChainClient.open(71, proxy.url());
    chain.node().order("evm_setAutomine", false);
    chain.node().order("anvil_setNonce", Accounts.address(0), "0xa");
    wallet = Wallet.open(chain, 0);
  }

  @Test
  void aStuckTransactionAndItsSuccessorAreMinedUnderTheirHashes() throws IOException {
    proxy.setRules(List.of(stickOnce()));
    assertMined(pay(), pay());
  }

  @Test
  void otherQueuedTransactionsOfTheAccountAreKept() throws IOException {
    chain
        .node()
        .transactions(new RsmId(71))
        .send(
            new CredentialsSigner(Wallet.testCredentials(0)),
            11,
            new TransactionTemplate(RECIPIENT, BigInteger.ONE, "0x", 21_000));
    proxy.setRules(List.of(stickOnce()));
    pay();
    assertEquals(2, chain.web3j().txPoolStatus().send().getQueued());
  }

  @ParameterizedTest
  @ValueSource(strings = {"web3_clientVersion", "txpool_inspect", "anvil_removePoolTransactions"})
  void anOrdinaryTransactionNeedsNoFurtherMethod(String method) throws IOException {
    proxy.setRules(List.of(refuse(method)));
    assertMined(pay(), pay());
  }

  @Test
  void aFailedRequestForTheClientsNameIsRepeated() throws IOException {
    proxy.setRules(
        List.of(call -> {
          if (call.is("web3_clientVersion")) {
            throw new DialectProxy.HttpRefusal(502, "bad gateway");
          }
          return null;
        }));
    assertMined(pay());
    proxy.setRules(List.of(stickOnce()));
    assertMined(pay());
  }

  @Test
  void aFailedResubmissionIsReported() {
    proxy.setRules(List.of(stickOnce(), refuse("anvil_removePoolTransactions")));
    assertThrows(UnconfirmedException.class, this::pay);
  }

  /**
   * Returns a rule that reproduces a race in anvil once: anvil sees an outdated account nonce while
   * it admits the next transaction, and therefore leaves that transaction queued.
   */
  private DialectProxy.Rule stickOnce() {
    AtomicBoolean isDone = new AtomicBoolean();
    return call -> {
      if (!call.is("eth_sendRawTransaction") || isDone.getAndSet(true)) {
        return null;
      }
      call.request("anvil_setNonce", wallet.address(), "0x9");
      JsonObject response = call.forward();
      call.request("anvil_setNonce", wallet.address(), "0x" + wallet.nonce().toString(16));
      return response;
    };
  }

  private static DialectProxy.Rule refuse(String method) {
    return call -> call.is(method) ? DialectProxy.error(-32601, "no such method") : null;
  }

  private String pay() throws IOException {
    return chain.send(wallet, RECIPIENT, BigInteger.ONE, "0x", 21_000);
  }

  private void assertMined(String... hashes) throws IOException {
    chain.node().order("evm_mine");
    for (String hash : hashes) {
      assertTrue(chain.receipt(hash).isPresent(), hash + " is not mined");
    }
  }
}
