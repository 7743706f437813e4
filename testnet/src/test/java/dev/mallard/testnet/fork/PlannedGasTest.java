package dev.mallard.testnet.fork;

import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.TestBridge.REFUND_TO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TestToken;
import dev.mallard.fixture.Waiter;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.EvmPauseSwitch;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.gateway.GatewayContract;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import dev.mallard.operations.flow.send.StuckNonceCheck;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.chain.Geth;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import dev.mallard.watcher.key.ChainKey;
import dev.mallard.watcher.key.KeyGuardian;
import dev.mallard.watcher.key.KeyRoles;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Event;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.protocol.core.DefaultBlockParameterNumber;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Tests the gas estimates of plans, the funds that a guardian must keep for a pause, and the bounds
 * on gas, on a geth chain that crosses the Amsterdam fork.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class PlannedGasTest {
  private static final long GETH = 7_481;
  private static final long ANVIL = 7_482;

  /** Creates a contract that fills as many storage slots as the first word of its input says. */
  private static final String SLOT_FILLER =
      "6d" + "5f355b8080556001900380600257" + "5f52600e6012f3";

  private Path folder;
  private Geth geth;
  private SetupChain chain;
  private TestBridge bridge;
  private int accounts;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    folder = temp;
    geth = Geth.start(temp, GETH, Geth.Fork.UNSCHEDULED);
    chain = new SetupChain(temp, GETH, 0, geth.url());
    SetupChain anvil = new SetupChain(temp, ANVIL, 1);
    TestBridge.activate(chain, 2);
    TestBridge.activate(anvil, 2);
    bridge = TestBridge.connect(chain, anvil);
  }

  @AfterAll
  void stop() throws IOException {
    bridge.close();
    geth.close();
  }

  @Test
  @Order(1)
  void plansCoverTheirGasBeforeTheFork() throws Exception {
    assertPlansCoverTheirGas(2);
  }

  @Test
  @Order(2)
  void theWatcherPausesThroughTheFork() throws Exception {
    BridgeKey key = BridgeKey.generate(SignatureSchemes.fastest(), new SecureRandom());
    chain.send(chain.bridge(), chain.bridge().setGuardian(key.address().toHex()));
    KeyGuardian guardian =
        new KeyGuardian(
            new ChainKey(key, List.of(chain.file()), folder.resolve("confirmations")),
            new RsmId(ANVIL),
            folder.resolve("pauses"),
            new StuckNonceCheck(InstantSource.system()),
            new KeyRoles(/* hasPausePolicy= */ true));
    BigInteger feePerGas = chain.client.feePerGasWithMinimum();
    chain.client.transfer(
        chain.admin(), key.address().toHex(), feePerGas.multiply(BigInteger.valueOf(300_000)));
    guardian.requireReady();

    geth.scheduleFork();
    assertThrows(IOException.class, guardian::requireReady);
    chain.client.transfer(chain.admin(), key.address().toHex(), COIN);
    guardian.requireReady();
    long reserved = chain.admin().reserve(usualPauseGas(key));

    geth.setMining(false);
    try (ExecutorService watcher = Executors.newSingleThreadExecutor()) {
      Future<?> early =
          watcher.submit(() -> {
            guardian.pause(Part.TOKEN_BRIDGE, 0);
            return null;
          });
      Waiter.waitForProcess(
          "the pause to be pending",
          Duration.ofMinutes(1),
          () -> chain.client.nonce(key.address().toHex()).signum() > 0);
      geth.crossFork();
      geth.setMining(true);
      assertThrows(ExecutionException.class, early::get);
    }
    long block = chain.client.latestBlock();
    guardian.pause(Part.TOKEN_BRIDGE, 0);

    assertTrue(chain.bridge().isPaused(bridge.b.id).send());
    assertTrue(gasUsedAfter(block) * 5 / 4 <= reserved);
    assertCovers(pauseSwitch(key, /* pauses= */ false));
  }

  private long usualPauseGas(BridgeKey key) throws IOException {
    return pauseSwitch(key, /* pauses= */ true).steps().getLast().cost();
  }

  private Plan pauseSwitch(BridgeKey key, boolean pauses) throws IOException {
    return new EvmPauseSwitch(chain.deployed(), Part.TOKEN_BRIDGE, bridge.b.id)
        .plan(chain.wallet(key), pauses);
  }

  @Test
  @Order(3)
  void plansCoverTheirGasAfterTheFork() throws Exception {
    assertTrue(geth.rpc().stateGas().isRepriced());
    assertPlansCoverTheirGas(3);
  }

  /** Sets up another deployment with the given test account, and sends a transfer. */
  private void assertPlansCoverTheirGas(int account) throws Exception {
    try (SetupChain other = new SetupChain(newFolder(), GETH, account, geth.url())) {
      other.plan();
      WritableChain deployment = other.chainEnd();
      Wallet admin = deployment.wallet();
      RegistryRules rules = RegistryRules.defaults(BigInteger.ONE);
      assertCovers(
          new ContractDeployment(deployment, admin.address(), rules, Safeguards.DEFAULT)
              .transactionPlan());
      assertCovers(admin.plan(List.of(GatewayContract.installStep(deployment, _ -> {}))));
      assertCovers(admin.plan(List.of(admin.topUp(newAccount(), COIN, "a new account"))));
      assertCovers(
          new Registration(other.file().registry(), admin, other.validator.address())
              .planJoin(other.validator, other.endpoint(), COIN));
      assertCovers(FirstEpoch.read(deployment, Set.of()).plan());
      assertCovers(CouncilClient.handOver(deployment));
    }
    try (Chains chains = new Chains(Access.COMMAND)) {
      Deployment source = chains.open(chain.file());
      BridgeKey holder = Accounts.key(account);
      TransferRequest request =
          TransferRequest.of(source.id(), new RsmId(ANVIL), BridgeAddress.ZERO, COIN)
              .withSender(AccountAddress.of(holder.address()))
              .withRecipient(AccountAddress.of(newAccount()));
      Outbound quote =
          source.tokenBridge().quoteSending(request, BridgeAddress.ADDRESS_BYTES).orElseThrow();
      TransferPlan transfer =
          source
              .tokenBridge()
              .planTransfer(request, bridge.b.file(), quote.cost().get().price().orElseThrow());
      assertCovers(source.as(new UnrecordedKey(holder)).transfers().transfer(transfer, _ -> {}));
    }
  }

  @Test
  @Order(4)
  void aChainThatCannotHoldAContractIsRefusedBeforeTheFirstTransaction() throws Exception {
    // The Outbox and the Inbox fit into this gas, and the TokenBridge does not.
    long gasMax = 39_000_000;
    try (SetupChain small = new SetupChain(newFolder(), GETH, 4, geth.url())) {
      String limit = "--profile=transaction-gas-max=" + gasMax;
      mallard(small.deployCommand(limit)).fails("allows " + gasMax);
      assertEquals(BigInteger.ZERO, small.admin().nonce());
      mallard("probe", "--rpc=" + geth.url(), limit).fails("allows " + gasMax);
    }
    try (DialectProxy capped = new DialectProxy(geth.url());
        SetupChain behind = new SetupChain(newFolder(), GETH, 4, URI.create(capped.url()))) {
      capped.setRules(List.of(capsEstimates(gasMax)));
      mallard(behind.deployCommand()).fails("--rpc.gascap");
      assertEquals(BigInteger.ZERO, behind.admin().nonce());
    }
  }

  /** Has the effect of geth's {@code --rpc.gascap} on estimates. */
  private static DialectProxy.Rule capsEstimates(long gasMax) {
    return call -> {
      if (call.is("eth_estimateGas") && !call.params().getJsonObject(0).containsKey("gas")) {
        call.params().getJsonObject(0).put("gas", DialectRules.hex(gasMax));
      }
      return null;
    };
  }

  @Test
  @Order(5)
  void aRefundThatExceedsTheInboxsGasIsClaimed() throws Exception {
    long amount = 1_000;
    bridge.limitPayouts(chain);
    bridge.transferToRejectingRecipient(chain, amount);
    String id = GETH + "-" + ANVIL + "-" + bridge.sent(chain).size();
    String hash = newest(chain.file().outbox(), Outbox.SENT_EVENT).getTransactionHash();
    bridge.relay(chain);
    bridge.relay(bridge.b);
    Log response = newest(chain.file().inbox(), Inbox.ANSWERRECEIVED_EVENT);
    assertFalse(Inbox.getAnswerReceivedEventFromLog(response).handled);

    mallard(onBoth("transfer --from " + GETH + " --wait --follow " + hash))
        .prints("mallard claim " + id);
    mallard(onBoth("message " + id)).prints("mallard claim " + id);

    String claim = "claim " + id + " --yes --key " + chain.key;
    mallard(onBoth(claim)).succeeds();
    assertEquals(BigInteger.ZERO, chain.client.balance(REFUND_TO));
    geth.skip(Duration.ofHours(1));
    mallard(onBoth(claim)).succeeds();
    assertEquals(BigInteger.valueOf(amount), chain.client.balance(REFUND_TO));
  }

  @Test
  @Order(6)
  void theBoundOfRoutineWorkRisesWithTheCostOfASlot() throws Exception {
    BridgeAddress filler =
        BridgeAddress.fromHex(chain.client.deploy(chain.admin(), SLOT_FILLER, List.of()));
    ChainFile file = chain.file();
    EvmOptions options =
        new EvmOptions(
            file.id(),
            List.of(file.rpc()),
            Optional.empty(),
            file.outbox(),
            file.inbox(),
            file.registry(),
            Optional.of(file.bridge()),
            0,
            Duration.ofHours(1),
            RpcLimits.DEFAULT,
            FeeOptions.DEFAULT);
    try (EvmConnector connector =
        new EvmConnector(
            options,
            FinalityProof.NODE_IS_TRUSTED,
            new KeccakAccumulator(),
            new CredentialsSigner(Wallet.testCredentials(5)),
            InstantSource.system())) {
      RoutineWork work = connector.routine().orElseThrow();
      // At Prague's costs, this gas pays for 21 slots.
      long gasMax = 500_000;
      assertInstanceOf(
          RoutineWork.Refused.class, work.call(filler, word(25), gasMax, new UnlimitedBudget()));
      assertInstanceOf(
          RoutineWork.Sent.class, work.call(filler, word(20), gasMax, new UnlimitedBudget()));
    }
  }

  /** The first migration of an ERC-20 token fills the most storage slots. */
  @Test
  @Order(7)
  void aMigrationFitsIntoItsCallGas() throws Exception {
    try (SetupChain origin = new SetupChain(newFolder(), GETH, 0, geth.url());
        SetupChain remote = new SetupChain(newFolder(), ANVIL, 1, bridge.b.rpcUrl())) {
      TestBridge.activate(origin, 2);
      TestBridge.activate(remote, 2);
      TestBridge successor = TestBridge.connect(origin, remote);
      Utf8String name = new Utf8String("T");
      String token = chain.client.deploy(chain.admin(), TestToken.BINARY, List.of(name, name));
      TestToken contract = chain.client.load(TestToken::load, token);
      chain.send(contract, contract.mint(chain.admin().address(), COIN));
      for (TestBridge both : List.of(bridge, successor)) {
        for (SetupChain admin : List.of(both.a, both.b)) {
          String add = "token add " + token + " --no-limit --from " + GETH;
          mallard(on(both, add + " --yes --key " + admin.key)).endsTurn();
        }
      }
      String options = " --token " + token + " --yes --key " + chain.key;
      mallard(onBoth("transfer --amount 1 --from " + GETH + options)).succeeds();
      bridge.relay(chain);
      // The recipient's call may also use whatever the payout leaves of the arrival gas. Set the
      // arrival gas to its minimum, so that the call must manage with its own gas.
      bridge.b.send(
          bridge.b.bridge(),
          bridge.b.bridge().setArrivalGas(chain.id, BigInteger.valueOf(150_000)));

      mallard(
              onBoth(
                  "migrate --successor " + origin.path + " --successor " + remote.path + options))
          .succeeds();
      bridge.relay(bridge.b);

      assertEquals(1, successor.sent(origin).size());
    }
  }

  private static final class UnlimitedBudget implements RoutineWork.Budget {
    @Override
    public boolean tryReserve(BigInteger cost) {
      return true;
    }

    @Override
    public void refund(BigInteger unspent) {}
  }

  /** Runs a plan, and asserts that its estimate is between the gas used and twice that. */
  private void assertCovers(Plan whole) throws IOException {
    Plan plan = whole.remaining();
    long planned = plan.cost();
    long block = chain.client.latestBlock();
    Unrecorded.run(plan);
    long used = gasUsedAfter(block);

    assertTrue(
        used <= planned && planned <= 2 * used,
        () -> plan.descriptions() + ": planned " + planned + ", used " + used);
  }

  private long gasUsedAfter(long block) throws IOException {
    long gas = 0;
    for (long at = chain.client.latestBlock(); at > block; at--) {
      var receipts =
          chain.client.web3j().ethGetBlockReceipts(new DefaultBlockParameterNumber(at)).send();
      for (TransactionReceipt receipt : receipts.getBlockReceipts().orElseThrow()) {
        gas += receipt.getGasUsed().longValueExact();
      }
    }
    return gas;
  }

  private Log newest(BridgeAddress contract, Event event) throws IOException {
    return chain.client.logs(contract.toHex(), event, 0).getLast();
  }

  private String[] onBoth(String command) {
    return on(bridge, command);
  }

  private static String[] on(TestBridge both, String command) {
    return (command + " --chain " + both.a.path + " --chain " + both.b.path).split(" ", -1);
  }

  private Path newFolder() throws IOException {
    return Files.createTempDirectory(folder, "deployment");
  }

  private BridgeAddress newAccount() {
    return BridgeAddress.fromHex(String.format(Locale.ROOT, "0xacc0%036x", ++accounts));
  }

  private static Bytes word(int number) {
    return Bytes32.leftPad(Bytes.ofUnsignedInt(number));
  }
}
