package dev.mallard.testnet.repeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmNetwork;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.Invocation;
import dev.mallard.operations.flow.send.TransactionPort;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.Hash;

/**
 * Tests the executor with other transactions that compete for its nonce, and with reorgs, pruned
 * history and stuck transactions.
 */
@Tag("system")
@Timeout(60)
final class EvmExecutorTest {
  private static final String PAYEE = "0x" + "5a".repeat(20);
  private static final String OTHER = "0x" + "5b".repeat(20);
  private static final long PLANNED_GAS = 26_250;

  @TempDir private Path folder;
  @AutoClose private DevChain anvil;
  @AutoClose private ChainClient chain;
  @AutoClose private StubHttpServer proxy;
  private volatile UnaryOperator<String> requests = UnaryOperator.identity();
  private volatile boolean isStalled;
  private Duration elapsed = Duration.ZERO;
  private ChainProfile profile = ChainProfile.NONE;

  /** A command whose one step sends one wei. */
  private final class Command implements Invocation.User {
    final List<String> warnings = new ArrayList<>();
    final String name;
    Optional<String> key = Optional.empty();
    String to = PAYEE;
    boolean isPayment;
    boolean isDryRun;
    boolean agrees = true;
    IoFunction<Plan, Plan> shape = plan -> plan;
    Executor executor;

    Plan.Preparation atStart = () -> {};
    Plan.Preparation check = () -> {};
    Plan.Preparation beforeSending = () -> {};

    Command(String name) {
      this.name = name;
    }

    void run() throws IOException {
      Invocation invocation =
          new Invocation(
              name, isPayment || key.isPresent(), name.equals("pause"), key, isDryRun, this);
      try (Executor run =
              new Executor(folder.resolve("state"), invocation, () -> Instant.now().plus(elapsed));
          ChainClient client = ChainClient.connect(URI.create(proxy.url()), profile)) {
        executor = run;
        run.claimKey();
        atStart.run();
        Wallet wallet = Wallet.open(client, Accounts.key(0), run.earlierRuns());
        Work payment = wallet.payment(to, BigInteger.ONE).after(check);
        run.execute(shape.apply(wallet.plan(List.of(new Step(name, 0, payment)))));
        run.markComplete();
      }
    }

    /** Ends the command when it has recorded its transaction, and has not sent it. */
    void kill() {
      beforeSending =
          () -> {
            throw new CancellationException();
          };
      assertThrows(CancellationException.class, this::run);
    }

    /** Leaves the command's transaction in the pool, until a command sends something. */
    void strand() throws IOException {
      kill();
      chain.node().order("evm_setAutomine", false);
      sendElsewhere(to, PLANNED_GAS);
      isStalled = true;
      elapsed = elapsed.plusMinutes(2);
    }

    @Override
    public void tell(String line) {
      if (line.contains("sending transaction")) {
        Plan.Preparation once = beforeSending;
        beforeSending = () -> {};
        try {
          once.run();
        } catch (IOException failure) {
          throw new UncheckedIOException(failure);
        }
      }
    }

    @Override
    public void warn(String warning) {
      warnings.add(warning);
    }

    @Override
    public boolean confirms(String question) {
      return agrees;
    }
  }

  @BeforeEach
  void start() throws IOException {
    anvil = DevChain.start(folder, 71, 1, 1);
    chain = anvil.client;
    ObservedChain node = new ObservedChain.Evm(anvil.rpcUrl(), chain);
    proxy =
        StubHttpServer.start(
            "/",
            exchange -> {
              try (exchange) {
                String body =
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                byte[] response =
                    node.request("/", requests.apply(body).getBytes(StandardCharsets.UTF_8));
                if (isStalled && body.contains("eth_sendRawTransaction")) {
                  isStalled = false;
                  node.includePending();
                  anvil.localChain().makeFinal();
                }
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(200, response.length);
                exchange.getResponseBody().write(response);
              }
            });
  }

  private Command payment(String key) {
    Command command = new Command("pay");
    command.key = Optional.of(key);
    command.shape = plan -> command.executor.once(plan, List.of("payment"));
    return command;
  }

  private Command unrelated(String name) {
    Command command = new Command(name);
    command.to = OTHER;
    return command;
  }

  private Command guarded() {
    Command command = new Command("activate");
    command.shape = plan -> plan.permanent("it stays");
    return command;
  }

  private void capFees() throws IOException {
    profile = profile.with(ProfileKey.FEE_WEI_MAX, chain.feePerGas());
  }

  private String sendElsewhere(String to, long gas) throws IOException {
    return chain.send(Wallet.open(chain, 0), to, BigInteger.ONE, "0x", gas);
  }

  private void takeNonce(String to) throws IOException {
    chain.awaitReceipt(sendElsewhere(to, 30_000));
    anvil.localChain().makeFinal();
  }

  private void assertPaid(int times) throws IOException {
    assertEquals(times, chain.balance(PAYEE).intValueExact());
  }

  @Test
  void aWalletsCopyCountsForOneKey() throws IOException {
    payment("a").kill();
    payment("b").kill();
    takeNonce(PAYEE);
    payment("a").run();
    assertPaid(1);
    payment("b").run();
    payment("a").run();
    assertPaid(2);
  }

  @Test
  void aLiveRunAdoptsAWalletsCopy() throws IOException {
    Command live = payment("a");
    live.beforeSending = () -> takeNonce(PAYEE);
    live.run();
    live.run();
    assertPaid(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoKeysNeverShareATransaction(boolean isAboutToSend) throws IOException {
    Command first = payment("a");
    first.kill();
    Plan.Preparation rival =
        () -> {
          payment("b").run();
          anvil.localChain().makeFinal();
        };
    if (isAboutToSend) {
      first.beforeSending = rival;
    } else {
      first.atStart = rival;
    }
    first.run();
    assertPaid(2);
  }

  @Test
  void aHashFromBeforeAResetDoesNotCauseASecondPayment() throws IOException {
    String snapshot = chain.node().ask("evm_snapshot");
    payment("a").run();
    chain.node().order("evm_revert", snapshot);
    payment("b").run();
    payment("b").run();
    assertPaid(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aGuardedStepIsSentOnlyAfterItsChecks(boolean isPooled) throws IOException {
    Command activate = new Command("activate");
    activate.shape = plan -> isPooled ? plan.permanent("it stays") : plan.after(() -> {});
    if (isPooled) {
      activate.strand();
    } else {
      activate.kill();
    }
    activate.check =
        () -> {
          throw new IOException("the validators have changed");
        };
    assertThrows(IOException.class, activate::run);
    assertPaid(0);
    activate.check = () -> {};
    activate.run();
    assertPaid(1);
    assertEquals(BigInteger.ONE, Wallet.open(chain, 0).nonce());
  }

  @Test
  void anotherCommandNeverRaisesTheFeesOfAGuardedStep() throws IOException {
    Command activate = new Command("activate");
    activate.shape = plan -> plan.permanent("it stays");
    activate.strand();
    Command other = unrelated("other");
    // When the other command is about to send, it has already finished every earlier transaction
    // that it is allowed to finish.

    other.beforeSending =
        () -> {
          assertPaid(0);
          throw new CancellationException();
        };
    assertThrows(CancellationException.class, other::run);
    assertTrue(isStalled, "nothing was sent");
  }

  @Test
  void anAbortedPaymentIsNamedAndNeedsConsent() throws IOException {
    payment("a").strand();
    Command other = unrelated("other");
    other.agrees = false;
    assertThrows(IOException.class, other::run);
    other.warnings.clear();
    other.isDryRun = true;
    other.run();
    assertTrue(other.warnings.getFirst().contains("(pay)"));
    assertPaid(0);
    unrelated("other").run();
    assertPaid(1);
  }

  @Test
  void aPauseTakesTheNonceOfAStuckTransaction() throws IOException {
    payment("a").strand();
    unrelated("pause").run();
    assertEquals(BigInteger.ONE, chain.balance(OTHER));
    assertPaid(0);
    anvil.localChain().makeFinal();
    payment("a").run();
    assertPaid(1);
  }

  @Test
  void aPauseQueuesBehindWhatItCannotOutbid() throws IOException {
    capFees();
    payment("a").strand();
    unrelated("pause").run();
    assertEquals(BigInteger.ONE, chain.balance(OTHER));
    assertPaid(1);
  }

  @Test
  void aGuardedStepThatCannotOutbidSendsOnlyTheRecordedCall() throws IOException {
    capFees();
    guarded().strand();
    Command changed = guarded();
    changed.to = OTHER;
    assertThrows(IOException.class, changed::run);
    guarded().run();
    assertPaid(1);
    assertEquals(BigInteger.ONE, Wallet.open(chain, 0).nonce());
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "activate"})
  void aTransactionInAHiddenPoolIsOutbid(String name) throws IOException {
    guarded().strand();
    requests =
        body ->
            !isStalled
                ? body
                : body.replace("pending", "latest")
                    .replaceAll("(TransactionByHash.*?0x)\\w{8}", "$100000000");
    unrelated(name).run();
    assertEquals(BigInteger.ONE, chain.balance(OTHER));
    assertPaid(0);
  }

  @Test
  void aGuardedStepDoesNotQueueBehindAWalletsCopy() throws IOException {
    guarded().kill();
    chain.node().order("evm_setAutomine", false);
    sendElsewhere(PAYEE, 30_000);
    isStalled = true;
    assertThrows(IOException.class, guarded()::run);
    anvil.localChain().makeFinal();
    assertPaid(1);
  }

  @Test
  void aPauseDoesNotOutbidBeyondItsBalance() throws IOException {
    BigInteger balance = chain.feePerGas().multiply(BigInteger.valueOf(2 * PLANNED_GAS));
    mineWithBaseFee(100_000_000_000L);
    payment("a").kill();
    mineWithBaseFee(7);
    chain
        .node()
        .order("anvil_setBalance", Wallet.open(chain, 0).address(), "0x" + balance.toString(16));
    unrelated("pause").run();
    assertEquals(BigInteger.ONE, chain.balance(OTHER));
  }

  private void mineWithBaseFee(long wei) throws IOException {
    chain.node().order("anvil_setNextBlockBaseFeePerGas", "0x" + Long.toHexString(wei));
    chain.node().order("anvil_mine", 1);
  }

  @Test
  void aGuardedStepThatLosesToItsOriginalStops() throws IOException {
    guarded().strand();
    Command repeat = guarded();
    repeat.beforeSending = anvil.localChain()::makeFinal;
    assertThrows(IOException.class, repeat::run);
    assertPaid(1);
  }

  @Test
  void aPauseThatLosesToTheStuckTransactionLeavesNoGap() throws IOException {
    payment("a").strand();
    Command pause = unrelated("pause");
    pause.beforeSending = anvil.localChain()::makeFinal;
    pause.run();
    assertEquals(BigInteger.ONE, chain.balance(OTHER));
  }

  @Test
  void aPaymentBehindANonceGapKeepsItsKey() throws IOException {
    String account = Wallet.open(chain, 0).address();
    chain.node().order("anvil_setNonce", account, "0x1");
    payment("a").kill();
    chain.node().order("anvil_setNonce", account, "0x0");
    String refusal = String.valueOf(assertThrows(IOException.class, payment("a")::run));
    assertTrue(refusal.contains("may still execute") && !refusal.contains("new key"), refusal);
    takeNonce(OTHER);
    payment("a").run();
    assertPaid(1);
  }

  @Test
  void aPaymentWithoutAChainFileUsesTheProbedFinality() throws IOException {
    payment("a").kill();
    takeNonce(OTHER);
    requests =
        body ->
            body.replace("finalized", "unknown")
                .replaceAll("qbft_\\w+([^\\[]*)\\[[^]]*", "eth_accounts$1[");
    try (EvmNetwork network = new EvmNetwork(URI.create(proxy.url()))) {
      BridgeKey key = Accounts.key(0);
      Command pay = payment("a");
      pay.atStart =
          () ->
              network.planPayments(
                  key, pay.executor.earlierRuns(), List.of(), BigInteger.ONE, (_, _) -> {});
      pay.run();
    }
    assertPaid(1);
  }

  @Test
  @SuppressWarnings("unchecked")
  void thousandsOfEqualPaymentsBeforeResetsDoNotBlockAnother() throws IOException {
    payment("a").kill();
    var port = (TransactionPort<TransactionTemplate>) Wallet.open(chain, 0).port();
    List<Path> claims = new ArrayList<>();
    for (long gas = PLANNED_GAS; gas > PLANNED_GAS - 2_048; gas--) {
      var call = new TransactionTemplate(PAYEE, BigInteger.ONE, "0x", gas);
      String alias = "transaction " + port.sign(call, Optional.empty(), 0).reference();
      String name = HexFormat.of().formatHex(Hash.sha256(alias.getBytes(StandardCharsets.UTF_8)));
      claims.add(
          Files.createDirectories(folder.resolve("state", "done", name.substring(0, 2)))
              .resolve(name));
      Files.copy(claims.getFirst(), claims.getLast());
    }
    payment("b").run();
    assertPaid(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDuplicateIsRecognizedWhateverItsDescription(boolean isEqual) throws IOException {
    identified("Alpha", "1").kill();
    Command repeat = identified("Renamed", isEqual ? "1" : "2");
    repeat.key = Optional.empty();
    repeat.isPayment = true;
    if (isEqual) {
      assertThrows(Refusal.class, repeat::run);
    } else {
      repeat.run();
    }
    assertPaid(isEqual ? 0 : 1);
  }

  private Command identified(String name, String identity) {
    Command command = new Command(name);
    command.key = Optional.of(name);
    command.shape =
        plan ->
            command.executor.once(
                plan.with(List.of(plan.steps().getFirst().paying(identity))), List.of("payment"));
    return command;
  }

  @Test
  void aPauseIsSentAlthoughLookupsFail() throws IOException {
    payment("a").kill();
    Command pause = unrelated("pause");
    pause.kill();
    requests = body -> body.replace("eth_getTransactionByHash", "eth_unknown");
    pause.beforeSending = () -> requests = UnaryOperator.identity();
    pause.run();
    assertEquals(BigInteger.ONE, chain.balance(OTHER));
    assertFalse(pause.warnings.isEmpty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRevertCountsOnlyOnceItIsFinal(boolean isReorged) throws IOException {
    String snapshot = chain.node().ask("evm_snapshot");
    Command pay = payment("a");
    pay.beforeSending = () -> chain.node().order("anvil_setCode", PAYEE, "0x60006000fd");
    assertThrows(IOException.class, pay::run);
    chain.node().order("anvil_setCode", PAYEE, "0x");
    assertThrows(IOException.class, pay::run);
    if (isReorged) {
      chain.node().order("evm_revert", snapshot);
      chain.awaitReceipt(sendElsewhere(PAYEE, PLANNED_GAS));
    }
    anvil.localChain().makeFinal();
    pay.run();
    assertPaid(1);
  }

  @Test
  void aRivalThatIsNotFinalDropsNothing() throws IOException {
    payment("a").kill();
    String snapshot = chain.node().ask("evm_snapshot");
    unrelated("other").run();
    chain.node().order("evm_revert", snapshot);
    chain.awaitReceipt(sendElsewhere(PAYEE, PLANNED_GAS));
    anvil.localChain().makeFinal();
    payment("a").run();
    assertPaid(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNonceThatWasTakenLongAgoIsFound(boolean isStatePruned) throws IOException {
    payment("a").kill();
    takeNonce(OTHER);
    chain.node().order("anvil_mine", 140);
    if (isStatePruned) {
      requests = body -> body.replaceAll("(eth_getTransactionCount[^]]*,\")0x\\w+", "$10xffffff");
    }
    payment("a").run();
    assertPaid(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOldPaymentThatWasNeverSentIsCheckedAgain(boolean hasChanged) throws IOException {
    Command pay = payment("a");
    pay.isPayment = true;
    pay.key = Optional.empty();
    pay.kill();
    elapsed = Duration.ofHours(1);
    pay.check =
        () -> {
          throw new IOException("the escrow is short");
        };
    assertThrows(IOException.class, pay::run);
    assertPaid(0);

    pay.check = () -> {};
    if (hasChanged) {
      chain.node().order("anvil_setNextBlockBaseFeePerGas", "0x174876e800");
      anvil.localChain().makeFinal();
    }
    pay.run();
    assertPaid(1);
    pay.run();
    assertPaid(2);
  }

  @Test
  void aPaymentsPendingApprovalIsNotSentAgain() throws IOException {
    Command approve = new Command("pay");
    approve.isPayment = true;
    Step.Check isDone = () -> chain.balance(PAYEE).signum() > 0;
    approve.shape =
        plan -> plan.with(List.of(new Step("approve", 0, isDone, plan.steps().getFirst().work())));
    approve.strand();
    approve.run();
    assertPaid(1);
  }

  @Test
  void aCompletedKeyNeedsNoReceipt() throws IOException {
    payment("a").run();
    requests = body -> body.replaceAll("0x\\w{64}", "0x" + "1".repeat(64));
    payment("a").run();
    assertPaid(1);
  }

  @Test
  void aTransactionsAgeDoesNotIncludeTheWaitBeforeIt() throws IOException {
    Command connect = new Command("connect");
    connect.shape = plan -> connect.executor.once(plan, List.of("council"));
    connect.atStart = () -> elapsed = Duration.ofHours(2);
    connect.kill();
    chain.awaitReceipt(sendElsewhere(PAYEE, PLANNED_GAS));
    connect.run();
    assertPaid(1);
  }
}
