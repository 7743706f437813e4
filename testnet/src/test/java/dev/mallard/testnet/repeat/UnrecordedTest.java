package dev.mallard.testnet.repeat;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.Invocation;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that only the wallet of an {@link UnrecordedKey} can send without a record. */
@Tag("system")
@Timeout(60)
final class UnrecordedTest {
  private static final String PAYEE = "0x" + "5a".repeat(20);
  private static final BridgeKey KEY = Accounts.key(0);

  @TempDir private Path folder;
  @AutoClose private DevChain anvil;
  @AutoClose private ChainClient chain;

  private record Silent() implements Invocation.User {
    @Override
    public void tell(String line) {}

    @Override
    public void warn(String warning) {}

    @Override
    public boolean confirms(String question) {
      return true;
    }
  }

  @Test
  void anEvmWalletSendsOutsideACommandOnlyWithAnUnrecordedKey() throws Exception {
    Wallet wallet = startAnvil();

    assertRefused(assertThrows(Exception.class, () -> pay(wallet)));
    assertRefused(
        assertThrows(
            Exception.class, () -> chain.send(wallet, PAYEE, BigInteger.ONE, "0x", 21_000)));
    assertEquals(BigInteger.ZERO, chain.nonce(wallet.address()));

    pay(Wallet.open(chain, new UnrecordedKey(KEY)));
    assertEquals(BigInteger.ONE, chain.balance(PAYEE));
  }

  @Test
  void anEvmWalletSendsOnlyThroughItsCommandsExecutor() throws Exception {
    Wallet wallet = startAnvil();
    Invocation invocation =
        new Invocation("pay", false, false, Optional.empty(), false, new Silent());

    Plan plan = wallet.plan(List.of(new Step("pay", wallet.payment(PAYEE, BigInteger.ONE))));

    try (Executor executor =
        new Executor(folder.resolve("state"), invocation, InstantSource.system())) {
      assertRefused(assertThrows(Exception.class, () -> Unrecorded.run(plan)));
      executor.execute(plan);
    }

    assertEquals(BigInteger.ONE, chain.balance(PAYEE));
  }

  @Test
  @Tag("clients")
  void anAlgorandWalletSendsOutsideACommandOnlyWithAnUnrecordedKey() throws IOException {
    try (DevAlgod node = DevAlgod.start(folder)) {
      Algod algod = node.client();
      AlgorandWallet wallet = AlgorandWallet.of(algod, algod.genesisHash(), KEY);
      node.fund(wallet.address(), 10_000_000);
      long balance = wallet.spendable();
      var group =
          new GroupPlanner(algod, wallet.signer())
              .build(
                  List.of(Transaction.pay(wallet.signer(), wallet.address(), 1)),
                  algod.transactionParams())
              .orThrow();

      assertRefused(
          assertThrows(
              Exception.class, () -> Unrecorded.send(wallet.simulated(Optional.empty(), group))));
      assertEquals(balance, wallet.spendable());

      AlgorandWallet unrecorded =
          AlgorandWallet.of(algod, algod.genesisHash(), new UnrecordedKey(KEY));
      Unrecorded.send(unrecorded.simulated(Optional.empty(), group));
      assertEquals(balance - group.fee(), wallet.spendable());
    }
  }

  private Wallet startAnvil() throws Exception {
    anvil = DevChain.startPlain(folder, 7_001, List.of());
    chain = ChainClient.connect(anvil.rpcUrl());
    return Wallet.open(chain, KEY);
  }

  private String pay(Wallet from) throws IOException {
    return chain.transfer(from, PAYEE, BigInteger.ONE);
  }

  private static void assertRefused(Throwable failure) {
    String message = assertInstanceOf(IllegalStateException.class, failure).getMessage();
    assertContains(message, "must not send without a record");
  }
}
