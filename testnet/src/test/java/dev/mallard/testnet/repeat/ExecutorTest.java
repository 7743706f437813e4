package dev.mallard.testnet.repeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.EvmCall;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.Invocation;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the executor returns what has happened, and what its records say of a step. */
@Tag("system")
@Timeout(60)
final class ExecutorTest {
  private static final String PAYEE = "0x" + "5a".repeat(20);

  @TempDir private Path folder;
  @AutoClose private DevChain anvil;
  @AutoClose private ChainClient chain;
  private Wallet wallet;

  private record User(boolean agrees) implements Invocation.User {
    @Override
    public void tell(String line) {}

    @Override
    public void warn(String warning) {}

    @Override
    public boolean confirms(String question) {
      return agrees;
    }
  }

  @BeforeEach
  void start() throws Exception {
    anvil = DevChain.startPlain(folder, 7_001, List.of());
    chain = ChainClient.connect(anvil.rpcUrl());
    wallet = Wallet.open(chain, Accounts.key(0));
  }

  private Executor executor(boolean isDryRun, boolean agrees) throws IOException {
    Invocation invocation =
        new Invocation("pay", true, false, Optional.of("key"), isDryRun, new User(agrees));
    Executor executor = new Executor(folder.resolve("state"), invocation, InstantSource.system());
    executor.claimKey();
    return executor;
  }

  private Step payment() {
    return new Step("pay", wallet.payment(PAYEE, BigInteger.ONE));
  }

  private Execution pay(boolean isDryRun, boolean agrees) throws IOException {
    try (Executor executor = executor(isDryRun, agrees)) {
      Execution end =
          executor.execute(executor.once(wallet.plan(List.of(payment())), List.of("pay")));
      executor.markComplete();
      return end;
    }
  }

  @Test
  void aPaymentIsShownDeclinedExecutedAndThenNotSentAgain() throws IOException {
    assertEquals(new Execution.OnlyShown(), pay(true, true));
    assertEquals(new Execution.Declined(), pay(false, false));
    assertEquals(BigInteger.ZERO, chain.balance(PAYEE));

    List<String> sent = assertInstanceOf(Execution.Executed.class, pay(false, true)).transactions();
    assertEquals(1, sent.size());
    assertEquals(PAYEE, chain.transaction(sent.getFirst()).orElseThrow().call().to());

    assertEquals(new Execution.Executed(List.of()), pay(false, true));
    assertEquals(BigInteger.ONE, chain.balance(PAYEE));
  }

  @Test
  void aStepAboveItsGasBoundIsSkippedAndTheNextIsTaken() throws IOException {
    EncodedCall call =
        EncodedCall.toBridge(
            BridgeAddress.fromHex(PAYEE), bridge -> bridge.release(BigInteger.valueOf(7)));
    Work bounded = wallet.boundedTransaction(call, new EvmCall.GasBound(1, "mallard release 7"));

    try (Executor executor = executor(false, true)) {
      Execution end =
          executor.execute(wallet.plan(List.of(new Step("release", bounded), payment())));
      assertInstanceOf(Execution.Skipped.class, end);
    }

    assertEquals(BigInteger.ONE, chain.balance(PAYEE));
    assertEquals(BigInteger.ONE, chain.nonce(wallet.address()));
  }

  /**
   * A step can be labelled twice: {@code mallard price} labels all its steps, but a step that is a
   * council's proposal already has a label.
   */
  @Test
  void aRecordHasTheLabelThatItsPlannerGaveFirst() throws IOException {
    try (Executor executor = executor(false, true)) {
      executor.execute(wallet.plan(List.of(payment().labelled("propose").labelled("price"))));
    }

    try (Executor repeat = executor(false, true)) {
      assertEquals("propose", repeat.history(wallet).newest("").orElseThrow().label());
    }
  }

  @Test
  void workThatDefersItsRestNeedsNoDeepStack() throws IOException {
    try (Executor executor = executor(false, true)) {
      executor.execute(wallet.plan(List.of(new Step("pay", payAfter(100_000)))));
    }

    assertEquals(BigInteger.ONE, chain.balance(PAYEE));
  }

  private Work payAfter(int deferrals) {
    return deferrals == 0
        ? payment().work()
        : Work.inOrder(Work.none(), Work.later(() -> payAfter(deferrals - 1)));
  }
}
