package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.Ed25519Key;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.contract.TokenFixtures;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code mallard connect} and {@code check --live} on a real algod, with anvil or itself. */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AlgorandConnectTest {
  private static final String CONNECTED = "The chains are connected";
  private static final String RATE = "--coin-value=10000";
  private static final RsmId EVM = new RsmId(31_441);
  private static final RsmId ALGORAND = new RsmId(4_160);
  private static final BigInteger NUMBER = BigInteger.valueOf(ALGORAND.value());

  private Path folder = Path.of("");
  @AutoClose private DevAlgod algod;
  @AutoClose private SetupChain evm;
  private AlgorandSetupChain algorand;
  private String snapshot = "";

  @BeforeAll
  void start(@TempDir Path temp) throws IOException {
    algod = AlgorandSetupChain.startAlgod(temp.resolve("algod"));
    evm = new SetupChain(temp, EVM.value(), 0);
  }

  @BeforeEach
  void deploy(@TempDir Path temp) throws IOException {
    folder = temp;
    snapshot = evm.snapshot();
    algorand = new AlgorandSetupChain(algod, folder, ALGORAND.value(), 0);
  }

  @AfterEach
  void revert() throws IOException {
    evm.revert(snapshot);
    evm.forgetDeployment();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oneAdministratorConnectsInEitherOrder(boolean isEvmFirst) throws Exception {
    evm.deploy(2);
    algorand.register(2);
    // At this exchange rate between the native tokens, gas costs more on Algorand than on the EVM
    // chain.
    String[] command =
        isEvmFirst
            ? connect("--coin-value=4")
            : connect(algorand.path, evm.path, evm.key, "--coin-value=0.25");
    mallard(command)
        .succeeds(
            CONNECTED,
            "with its Inbox " + algorand.chain.apps().inbox().id() + " and",
            "Chain 4160 has no council")
        .omits(algod.token());
    assertComplete(new EvmDeployment(evm.deployed()));
    assertEquals(200_000, algorand.stream(EVM).price());
    assertEquals(
        BigInteger.valueOf(50_000_000_000L), evm.outbox().priceBounds(NUMBER).send().component2());
    assertEquals(algorand.view.tokenBridge().address(), evm.deployed().peer(NUMBER));
    assertEquals(evm.file().bridge(), algorand.view.tokenBridge().peer(EVM).orElseThrow());
    List<Long> blocks = blocks();
    mallard(connect()).succeeds(CONNECTED);
    assertEquals(blocks, blocks());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void twoAdministratorsConnectInTurnAcrossAnEpoch(boolean doesEvmBegin) throws Exception {
    evm.deploy(2);
    algorand = new AlgorandSetupChain(algod, folder, ALGORAND.value(), 1);
    algorand.register(2);
    String[] one = connect(evm.path, algorand.path, doesEvmBegin ? evm.key : algorand.key, RATE);
    String[] other = connect(evm.path, algorand.path, doesEvmBegin ? algorand.key : evm.key, RATE);

    mallard(one).fails("has no epoch yet");
    if (doesEvmBegin) {
      evm.endEpoch();
    }
    mallard(other).isUnfinished().omits(CONNECTED);
    mallard(one).isUnfinished().omits(CONNECTED);
    mallard(other).succeeds(CONNECTED);
    assertComplete(new EvmDeployment(evm.deployed()));
    assertEquals(BigInteger.ONE, algorand.view.inbox().trustedSet(EVM).orElseThrow().epoch());
  }

  @Test
  void twoWaitingAdministratorsFinishInOneRunEach() throws Exception {
    evm.deploy(2);
    algorand = new AlgorandSetupChain(algod, folder, ALGORAND.value(), 1);
    algorand.register(3);
    String[] options = {
      RATE,
      "--wait",
      "--timeout=180",
      admit(evm.validator.address()),
      admit(algorand.register(2).address())
    };
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<String> onEvm = thread.submit(() -> mallard(connect(options)).succeeds().text());
      mallard(connect(evm.path, algorand.path, algorand.key, options)).succeeds(CONNECTED);
      assertContains(onEvm.get(), "2 ALGO", CONNECTED);
    }
    assertComplete(new EvmDeployment(evm.deployed()));
  }

  @Test
  void aSingleCallBindsOnlyTheRealTokenBridge() throws Exception {
    evm.deploy(2);
    algorand = new AlgorandSetupChain(algod, folder, ALGORAND.value(), 1);
    algorand.register(2);
    String[] onAlgorand = connect(evm.path, algorand.path, algorand.key, RATE);
    mallard(onAlgorand).fails();
    mallard(connect(RATE)).isUnfinished();
    mallard(onAlgorand).isUnfinished();
    evm.send(
        evm.outbox(),
        evm.outbox().setPrice(NUMBER, BigInteger.TEN.pow(9), evm.outbox().LONE_GAS().send()));

    String bind =
        String.format(
            Locale.ROOT,
            "council call --at 31441 --yes --key %s --chain %s --chain %s TokenBridge.bindPeer 4160 ",
            evm.key,
            evm.path,
            algorand.path);
    String real = algorand.view.tokenBridge().address().toHex();
    assertRefused(1, (bind + algorand.chain.file().inbox().toHex()).split(" ", -1), real);
    mallard(bind + real).succeeds();

    mallard(connect()).succeeds("create the wrapped token", CONNECTED);
  }

  @Test
  void anAdministratorWithoutAnEvmAccountTakesAlgorandsSteps() throws Exception {
    evm.deploy(2);
    algorand = new AlgorandSetupChain(algod, folder, ALGORAND.value(), 3);
    algorand.register(2);
    Ed25519Key key = new Ed25519Key(Wallet.testKey(3));
    String keystore = Accounts.keystore(folder, "own", key);
    algorand.send(
        List.of(
            Transaction.pay(algorand.admin.signer(), algorand.admin.address(), 0)
                .withRekeyTo(AlgorandWallet.signerOf(key).address())));
    String account = "--account=" + algorand.admin.address();
    String[] onAlgorand = connect(evm.path, algorand.path, keystore, RATE, account);

    mallard(onAlgorand).fails();
    mallard(connect(RATE)).isUnfinished();
    mallard(onAlgorand).isUnfinished("for 32 slots");
    mallard(connect(RATE)).succeeds(CONNECTED);

    String token = TokenFixtures.deploy(folder, evm.client, "Tether");
    mallard(
            "token add",
            token,
            "--limit=1000",
            "--yes",
            "--key=" + keystore,
            account,
            "--chain=" + evm.path,
            "--chain=" + algorand.path)
        .isUnfinished("done: create the wrapped token", "Still to do on chain 31441");
  }

  @Test
  void twoAlgorandChainsConnect() throws Exception {
    AlgorandSetupChain other = new AlgorandSetupChain(algod, folder, 4_161, 0);
    algorand.register(2);
    other.register(2);
    assertRefused(
        2, connect(algorand.path, other.path, other.key, "--hand-over"), "has no council");

    mallard(connect(algorand.path, other.path, other.key))
        .succeeds(
            CONNECTED,
            "Warning: contracts of chain 4161: an accepted message may fail after only 20 rounds");
    assertComplete(other.view);
    assertEquals(200_000, other.stream(ALGORAND).price());
  }

  @Test
  void theFirstEpochHasOnlyTheAdmittedBonds() throws Exception {
    evm.deploy(2);
    assertRefused(1, connect(RATE), "chain 4160 has no validators yet");
    BridgeAddress smallest = algorand.register(1).address();
    assertRefused(1, connect(RATE), "have a stake of 1 ALGO, below its stake floor of 2 ALGO");
    BridgeAddress unwanted = algorand.register(50).address();
    algorand.send(
        List.of(algorand.chain.apps().registry().admit(algorand.admin.signer(), unwanted)));
    Set<BridgeAddress> members = new HashSet<>();
    while (members.size() < AlgorandSetupChain.PLACES) {
      members.add(algorand.register(2).address());
    }
    assertRefused(
        1, connect(RATE, "--leave-out=0x" + "12".repeat(20)), "no validator has registered");
    List<Long> blocks = blocks();
    assertRefused(2, connect(RATE, admit(evm.validator.address())), "--admit 4160=KEY");
    mallard(connect(RATE, "--dry-run", admit(evm.validator.address())))
        .succeeds(smallest.toHex(), "excluded");
    assertEquals(blocks, blocks());

    List<String> options = new ArrayList<>(List.of(RATE, admit(evm.validator.address())));
    members.forEach(member -> options.add(admit(member)));
    mallard(connect(options.toArray(String[]::new))).succeeds();
    assertEquals(
        members,
        Set.copyOf(
            algorand.view.registry().finalSet().validators().stream()
                .map(member -> member.key())
                .toList()));
    assertRefused(
        1,
        connect("--leave-out=" + members.iterator().next().toHex()),
        "can no longer be excluded");
  }

  @Test
  void namedKeysBeginTheFirstEpochWhateverOthersHaveBonded() throws Exception {
    evm.deploy(2);
    BridgeAddress wanted = algorand.register(2).address();
    BridgeAddress unlisted = algorand.register(50).address();
    BridgeAddress admittedEarlier = algorand.register(3).address();
    algorand.send(
        List.of(algorand.chain.apps().registry().admit(algorand.admin.signer(), admittedEarlier)));

    mallard(connect(RATE, admit(wanted), admit(evm.validator.address())))
        .succeeds(CONNECTED, "exclude " + admittedEarlier.toHex())
        .omits(unlisted.toHex());
    assertEquals(
        List.of(wanted),
        algorand.view.registry().finalSet().validators().stream()
            .map(member -> member.key())
            .toList());
  }

  @Test
  void unsuitableOptionsAreRefused() throws Exception {
    evm.deploy(2);
    algorand.register(2);

    assertRefused(
        1, connect(RATE, "--limit=native:31441=1e-9"), "is below its smallest amount, 0.00000001");
    assertRefused(
        1, connect(RATE, "--limit=ALGO=1e13"), "exceeds the maximum rate limit on chain 4160");
    assertRefused(
        2,
        connect(algorand.path, evm.path, evm.key, RATE, "--wei-per-gas=1"),
        "list an EVM chain first");
    assertRefused(1, connect(RATE, "--wei-per-gas=9999999"), "give at least 10000000");
    assertRefused(
        1, connect("--coin-value=1e-6"), "native tokens, more than the Outbox can charge");
    assertRefused(1, connect("--coin-value=1e12"), "ALGO, more than the Outbox can charge");
  }

  @Test
  void aHandOverLeavesAlgorandsAdministrator() throws Exception {
    evm.deploy(2);
    algorand.register(2);
    mallard(connect(RATE, "--hand-over"))
        .succeeds(
            "--hand-over applies only to chain 31441, because chain 4160 has no council",
            "a single account, " + algorand.admin.address() + ", administers chain 4160",
            "(unless it is a multisignature account)");
    assertFalse(evm.chainEnd().isAdmin());
    assertEquals(algorand.admin.address(), algorand.chain.reader().globals().admin());
  }

  @Test
  void version1ContractsAreRefused() throws Exception {
    evm.deploy(1);
    algorand.register(2);
    assertRefused(1, connect(RATE), "has version 1 contracts");
    assertRefused(1, connect(algorand.path, evm.path, evm.key, RATE), "has version 1 contracts");
  }

  @Test
  void version20ContractsNeedAPrice() throws Exception {
    evm.beginVersion20(4);
    evm.deploy(2);
    algorand.register(2);
    assertRefused(1, connect(RATE, "--wei-per-gas=0"), "a price of 0 wei per gas");

    openEvm(algorand.chain.file().outbox());
    BigInteger gas = evm.outbox().LONE_GAS().send();
    evm.send(evm.outbox(), evm.outbox().setPrice(NUMBER, BigInteger.ZERO, gas));
    assertRefused(1, connect(RATE), "contracts 2.0 at a price of 0");

    evm.send(evm.outbox(), evm.outbox().setPrice(NUMBER, BigInteger.TEN.pow(9), gas));
    mallard(connect(RATE)).succeeds(CONNECTED, "in version 2.0");
  }

  @ParameterizedTest
  @CsvSource({
    "127, 720, allows 127 validators",
    "126, 2, could delay a validator set update",
    "126, 720, has no validators yet"
  })
  void aRegistryThatCouldBlockTheStreamIsRefused(int places, long trustingHours, String reason)
      throws Exception {
    Duration hour = Duration.ofHours(1);
    RegistryRules rules =
        new RegistryRules(
            RegistryRules.StakeLocation.REGISTRY,
            BigInteger.ONE,
            places,
            hour,
            hour,
            Duration.ofHours(trustingHours),
            hour);
    evm.plan();
    Unrecorded.run(
        new ContractDeployment(
                evm.chainEnd(), evm.admin().address(), rules, Safeguards.forTestNetwork(hour))
            .transactionPlan()
            .remaining());
    algorand.register(2);
    assertRefused(1, connect(RATE), reason);
  }

  @Test
  void aStreamThatNamesNoOutboxIsRefused() throws Exception {
    evm.deploy(2);
    algorand.register(2);
    openEvm(BridgeAddress.ZERO);
    assertRefused(1, connect(RATE), "opened without Algorand's Outbox");
  }

  @Test
  void anotherDeploymentThanTheOpenedOneIsRefused() throws Exception {
    evm.deploy(2);
    openEvm(algorand.chain.file().outbox());
    long opened = algorand.chain.apps().inbox().id();
    algorand = new AlgorandSetupChain(algod, folder, ALGORAND.value(), 0);
    assertRefused(1, connect(RATE), "has bound " + opened + " as the Inbox of chain 4160");
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 1})
  void aSetWithAWrongExpiryIsRefused(long seconds) throws Exception {
    evm.deploy(2);
    openEvm(algorand.chain.file().outbox());
    algorand.activate();
    algorand.open(EVM, evm.file().outbox(), evm.file().inbox());
    NamedTable genuine = evm.deployed().firstSet(ALGORAND).orElseThrow();
    Bytes altered = new NamedTable(genuine.table(), genuine.endSeconds() + seconds).toUpdate();
    algorand.send(
        algorand.chain.apps().inbox().addSource(algorand.admin.signer(), EVM, 2, altered));
    assertRefused(1, connect(RATE), "is not in the source's registry");
  }

  @Test
  void aFifteenthChainIsRefused() throws Exception {
    evm.deploy(2);
    algorand.activate();
    for (int id = 1; id <= 13; id++) {
      algorand.open(new RsmId(id), evm.file().outbox(), evm.file().inbox());
    }
    AlgorandSetupChain fourteenth = new AlgorandSetupChain(algod, folder, 14, 0);
    fourteenth.register(2);
    mallard(connect(algorand.path, fourteenth.path, algorand.key)).succeeds(CONNECTED);
    assertRefused(1, connect(RATE), "already connected to 14 chains");
  }

  @Test
  void aLedgerIsRefused() throws Exception {
    algorand.register(2);
    String ledger = folder.resolve("ledger").toUri().toString();
    mallard(
            "ledger members",
            ledger,
            "--id=9",
            "--member=" + evm.admin().address() + "@127.0.0.1:1")
        .succeeds();
    Path file =
        Files.writeString(
            folder.resolve("9.toml"), mallard("ledger describe", ledger).succeeds().text());
    assertRefused(1, connect(file, algorand.path, algorand.key), "ledger 9 cannot be connected");
  }

  @Test
  void aLiveCheckComparesBothSidesFromEitherChain() throws Exception {
    evm.deploy(2);
    BridgeKey validator = algorand.register(2);
    Path onAlgorand = node("algorand", validator, algorand.path, evm.path);
    Path onEvm = node("evm", evm.validator, evm.path, algorand.path);
    check(onAlgorand).prints("FAIL  stream 4160-31441: the Outbox has not opened it");

    mallard(connect(RATE)).succeeds();
    check(onAlgorand)
        .prints(
            "with 100 % of the stake",
            "account " + BridgeKeyAccount.address(validator.address()) + " has 0 ALGO");
    BridgeApps apps = algorand.chain.apps();
    String[] compared = {
      "ok    contracts of chain 4160: Outbox " + apps.outbox().id() + ",",
      "ok    stream 31441-4160: the Inbox's validator set of epoch 1",
      "ok    stream 4160-31441: the Inbox's validator set of epoch 1"
    };
    for (Path config : List.of(onAlgorand, onEvm)) {
      check(config).prints(compared);
      Files.writeString(config, Files.readString(config).replaceAll("(?m)^chain-files.*$", ""));
      check(config).prints(compared);
    }
    String right = Files.readString(onEvm);
    for (long wrong : List.of(apps.registry().id(), ALGORAND.value())) {
      Files.writeString(
          onEvm, right.replace("inbox = \"" + apps.inbox().id(), "inbox = \"" + wrong));
      check(onEvm).prints("FAIL  contracts of chain 4160");
    }
    Files.writeString(onEvm, right.replace(algod.token(), "wrong"));
    check(onEvm).prints("WARN  connection to chain 4160: could not compare");
  }

  @Test
  void anEarlierAccumulatorIsFoundInTheBlocks() throws Exception {
    BridgeAddress remote = evm.validator.address();
    algorand.activate();
    algorand.open(EVM, remote, remote);
    List<Hash32> accumulators = new ArrayList<>();
    for (int index = 1; index <= 2; index++) {
      OutboxClient.Message message =
          new OutboxClient.Message(EVM, remote, 10_000, 0, 0, Bytes.of(index));
      algorand.send(
          algorand
              .chain
              .apps()
              .outbox()
              .send(algorand.admin.signer(), AlgorandSetupChain.ALGO, message));
      accumulators.add(algorand.view.outbox().stream(EVM).acc());
    }
    assertEquals(
        Optional.of(accumulators.getFirst()), algorand.view.history().accumulatorAt(EVM, 1));
  }

  @Test
  void aReplacementWhoseTrustingPeriodTheInboxShortenedIsGenuine() throws Exception {
    try (DevAlgod own = AlgorandSetupChain.startAlgod(folder.resolve("algod"))) {
      algorand = new AlgorandSetupChain(own, folder, ALGORAND.value(), 0);
      algorand.register(2);
      evm.deploy(2);
      mallard(connect(RATE)).succeeds();
      evm.endEpoch(); // This puts anvil's clock a week ahead.
      Deployment source = new EvmDeployment(evm.deployed());
      NamedTable next = source.registry().validatorSet(BigInteger.TWO).orElseThrow();
      BridgeApps apps = algorand.chain.apps();
      algorand.send(List.of(apps.outbox().announceReplacement(algorand.admin.signer(), EVM)));
      own.advanceTime(Duration.ofHours(25));
      algorand.send(
          List.of(apps.inbox().renewTable(algorand.admin.signer(), EVM, next.toUpdate())));

      assertTrue(
          algorand.view.inbox().trustedSet(EVM).orElseThrow().end().longValue()
              < next.endSeconds());
      assertComplete(source);
    }
  }

  private Path node(String name, BridgeKey key, Path local, Path remote) throws IOException {
    Path home = Files.createDirectory(folder.resolve(name));
    new ValidatorKeys(key).save(home, new SecureRandom());
    return ValidatorNode.init(home, local, remote).config();
  }

  private Result check(Path config) throws IOException {
    Result output = mallard("check --live", "--config=" + config);
    output.omits(algod.token());
    return output;
  }

  private void openEvm(BridgeAddress outbox) throws IOException {
    Unrecorded.run(FirstEpoch.read(evm.chainEnd(), Set.of()).plan().remaining());
    evm.send(
        evm.outbox(),
        evm.outbox().open(NUMBER, outbox.toHex(), algorand.chain.file().inbox().toHex()));
  }

  private static String admit(BridgeAddress key) {
    return "--admit=" + key.toHex();
  }

  private String[] connect(String... options) {
    return connect(evm.path, algorand.path, evm.key, options);
  }

  private static String[] connect(Path first, Path second, String key, String... options) {
    return Choices.complete(words("connect", first, second, "--key", key, "--yes", options));
  }

  /** Asserts that a command fails for a reason, and sends nothing to either chain. */
  private void assertRefused(int exitCode, String[] command, String reason) throws IOException {
    List<Long> before = blocks();
    mallard(command).expect(exitCode, reason);
    assertEquals(before, blocks());
  }

  /**
   * Asserts that each chain holds the other's validator set, and that comparing the chains yields
   * no other finding about the two streams.
   */
  private void assertComplete(Deployment other) throws IOException {
    List<Finding> streams =
        Comparison.compare(algorand.view, other).stream()
            .filter(finding -> finding.name().startsWith("stream"))
            .toList();
    assertEquals(
        List.of(Severity.OK, Severity.OK),
        streams.stream().map(Finding::severity).toList(),
        streams::toString);
  }

  private List<Long> blocks() throws IOException {
    return List.of(evm.client.latestBlock(), algod.client().status().lastRound());
  }
}
