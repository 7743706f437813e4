package dev.mallard.testnet.commands.validator;

import static dev.mallard.chain.algorand.internal.app.TestBridge.ALGO;
import static dev.mallard.chain.algorand.internal.app.TestBridge.DAY;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestKey;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.SecretFile;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.server.MeteredAlgod;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code mallard init} and {@code mallard validator} against the applications on an algod.
 */
@Tag("clients")
final class AlgorandValidatorCommandsTest {
  private static final long HOUR = 3_600;
  private static final int KEYSTORE_WORK = 1 << 4;

  @AutoClose private static DevAlgod algod;

  @TempDir private Path folder = Path.of("");
  private TestBridge bridge;
  private TestKey key;
  private Address owner;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    algod = DevAlgod.start(data);
  }

  /** Deploys the applications, funds an owner, and creates a node beside Algorand. */
  private void deploy(long places, long growthSeconds) throws IOException {
    RegistryRules rules =
        new RegistryRules(2 * ALGO, places, HOUR, 7 * DAY, 30 * DAY, 7 * DAY, growthSeconds, 0);
    bridge = new TestBridge(algod, rules, TestBridge.WINDOW_ROUNDS);
    new AlgorandChainFile(
            TestBridge.CHAIN,
            TokenUrl.with(algod.url(), algod.token()),
            algod.client().genesisHash(),
            bridge.apps(),
            0,
            ChainListing.NONE)
        .write(folder.resolve("algorand.toml"));
    // No command of these tests queries the EVM chain.
    new ChainFile(
            new RsmId(31_337),
            algod.url(),
            TestRemote.OUTBOX,
            TestRemote.INBOX,
            new RsmId(3).asAddress(),
            new RsmId(4).asAddress(),
            1,
            List.of())
        .write(folder.resolve("evm.toml"));
    key = TestKey.of("node of " + bridge.outbox().id());
    init("node", key, "algorand.toml", "evm.toml");
    TestKey ownerKey = TestKey.of("owner of " + bridge.outbox().id());
    writeKeystore("owner", ownerKey);
    owner = ownerKey.account().address();
    algod.fund(owner, 1_000 * ALGO);
  }

  private void writeKeystore(String name, TestKey secret) throws IOException {
    Path password = Files.createDirectories(folder.resolve(name)).resolve("bridge-key.password");
    SecureRandom random = new SecureRandom();
    SecretFile.writePassword(password, random);
    BridgeKey opened =
        BridgeKey.of(
            SignatureSchemes.fastest(),
            Numeric.toBytesPadded(secret.pair().getPrivateKey(), BridgeKey.BYTES));
    SecretFile.write(
        keystore(name), BridgeKeystore.encrypt(opened, password, KEYSTORE_WORK, random));
  }

  private Path keystore(String name) {
    return folder.resolve(name).resolve("bridge-key.json");
  }

  private void init(String name, TestKey secret, String local, String remote) throws IOException {
    writeKeystore(name, secret);
    // Status asks the node's API. This port answers, but not as a bridge node.
    mallard(
            "init",
            "--dir=" + folder.resolve(name),
            "--chain=" + folder.resolve(local),
            "--remote=" + folder.resolve(remote),
            Choices.rpc(folder.resolve(local)),
            "--endpoint=127.0.0.1:7001",
            "--api-port=" + algod.url().getPort())
        .succeeds();
  }

  private String config(String name) {
    return "--config=" + folder.resolve(name).resolve("node.toml");
  }

  private String[] command(String node, String words) {
    return words("validator " + words, config(node), "--key=" + keystore("owner"), "--yes");
  }

  private Result run(String words) {
    return mallard(command("node", words)).succeeds();
  }

  private Result refused(String words) throws IOException {
    long round = bridge.round();
    Result output = mallard(command("node", words)).fails();
    assertEquals(round, bridge.round(), "nothing was sent");
    return output;
  }

  private void assertSendsNothing(String words) throws IOException {
    long round = bridge.round();
    run(words);
    assertEquals(round, bridge.round());
  }

  private Result status() {
    return mallard("validator status", config("node")).succeeds();
  }

  private JsonNode json(String subcommand, String node) {
    return mallard("validator", subcommand, "--json", config(node)).json();
  }

  /** Returns whether the node may stop if it holds no bundles. */
  private boolean mayStop() throws IOException {
    try (StubNodeApi api = new StubNodeApi()) {
      api.hold(json("status", "node").requiredAt("/node/bridgeKey").asString(), 0);
      return mallard("validator status", config("node"), "--set=api.port=" + api.port(), "--json")
          .succeeds()
          .json()
          .requiredAt("/node/mayStop")
          .asBoolean();
    }
  }

  private Bond bond() throws IOException {
    return bridge.reader().bond(key.address()).orElseThrow().value();
  }

  private List<Transaction> ending() {
    return bridge.registry().endEpoch(bridge.user(), 10);
  }

  /**
   * Asserts that {@code validator status} and the StakeRegistry application give matching reasons
   * why the epoch cannot end.
   */
  private void assertObstacle(String shown, String refusal) {
    status().prints("It can't end now: " + shown);
    bridge.assertRefused(refusal, ending());
  }

  private void endEpoch() throws IOException {
    status().prints("It can end now.");
    bridge.run(ending());
  }

  private void startWith(int validators) throws IOException {
    bridge.activate(TestKey.sorted("local", validators));
    bridge.awake(bridge.validators());
  }

  @Test
  void aBondCanGrowAndLeaveBeforeTheFirstEpoch() throws IOException {
    deploy(10, 0);
    assertSendsNothing("join --bond 600 --dry-run");
    run("join --bond 600 --fund 2.5")
        .prints(
            "bond 600 ALGO",
            key.account().address() + ", which has 2.4 ALGO above its minimum balance of 0.1 ALGO",
            "from the first epoch");
    assertSendsNothing("join --fund 2.5");
    run("join --bond 900.000001");
    mallard("validator status", "--chain=" + folder.resolve("algorand.toml"))
        .succeeds("joins with 900.000001", owner.toString());
    bridge.run(bridge.registry().admit(bridge.admin(), key.address()));
    run("join --bond 901 --set net.endpoint=127.0.0.1:7002");
    assertEquals(901 * ALGO, bond().stake());
    assertEquals("127.0.0.1:7002", bond().endpoint());

    run("leave").prints("may be stopped");

    assertEquals(Optional.empty(), bridge.reader().bond(key.address()));
    assertEquals(997, bridge.balance(owner) / ALGO);
    assertSendsNothing("withdraw");
  }

  @Test
  void setupRegistersANodeBesideEachFamilyFromPublishedFiles() throws IOException {
    TestKey payer = TestKey.of("payer of setup");
    writeKeystore("owner", payer);
    algod.fund(payer.account().address(), 1_000 * ALGO);
    String rpc = TokenUrl.with(algod.url(), algod.token()).toString();
    Path deployed = folder.resolve("deployed.toml");
    mallard(
            "deploy --chain-id=7",
            "--rpc=" + rpc,
            "--out=" + deployed,
            "--key=" + keystore("owner"),
            "--yes")
        .succeeds();
    Path published = Files.copy(deployed, folder.resolve("published.toml"));
    writeKeystore("a", TestKey.of("beside Algorand"));
    writeKeystore("b", TestKey.of("beside anvil"));
    try (SetupChain evm = new SetupChain(folder, 31455, 0)) {
      mallard(evm.deployCommand()).succeeds();
      String own = "--chain=" + published + " --remote=" + evm.path + " --key=" + keystore("owner");
      String other =
          "--chain="
              + evm.path
              + " --remote="
              + published
              + " --rpc="
              + evm.rpcUrl()
              + " --key="
              + evm.key;
      mallard(setup("a", own)).expect(2);
      mallard(setup("a", own + " --rpc=" + algod.url())).fails("Nothing was sent");
      try (MeteredAlgod pruning = new MeteredAlgod(algod.http())) {
        pruning.oldestBlock = algod.client().status().lastRound();
        mallard(setup("a", own + " --rpc=" + pruning.url()))
            .fails("FAIL  algod history", "Nothing was sent");
      }
      // This covers two deliveries, but not the account's minimum balance too.
      String[] tooLittle = setup("a", own + " --rpc=" + rpc);
      Arrays.asList(tooLittle).replaceAll(word -> word.replace("--fund=1", "--fund=0.65"));
      mallard(tooLittle).fails("give a higher --fund", "Nothing was sent");
      mallard(setup("a", own + " --rpc=" + rpc))
          .succeeds("bond 40 ALGO", "pending registry", "Next: mallard run");
      long round = algod.client().status().lastRound();
      mallard(setup("a", own)).succeeds();
      assertEquals(round, algod.client().status().lastRound());
      mallard(setup("b", other)).fails("--remote-rpc 7=URL");
      mallard(setup("b", other + " --remote-rpc=7=" + rpc)).succeeds("Next: mallard run");
    }
  }

  private String[] setup(String node, String options) throws IOException {
    return ("validator setup --bond=40 --fund=1 --yes --endpoint=127.0.0.1:7001"
            + (" --set=chain.head-age-seconds-max=86400 --api-port=" + algod.url().getPort())
            + (" --dir=" + folder.resolve(node) + " " + options))
        .split(" ", -1);
  }

  @Test
  void aNodeWhoseAlgodPrunesDoesNotJoin() throws IOException {
    deploy(10, 0);
    try (MeteredAlgod pruning = new MeteredAlgod(algod.http())) {
      pruning.oldestBlock = algod.client().status().lastRound();
      refused("join --set=chain.algod-urls=" + pruning.url()).prints("MaxBlockHistoryLookback");
    }
    assertEquals(Optional.empty(), bridge.reader().bond(key.address()));
  }

  @Test
  void badInputSendsNothing() throws IOException {
    deploy(10, 0);
    refused("join --bond 1.999999").prints("1.999999 is below the registry's minimum bond, 2");
    AlgorandSetupCommandsTest.assertUsageError(
        command("node", "join --bond 2.0000001"), "only 6 decimals");
    refused("join --bond 1e30").prints("total supply");
    refused("join --bond 1000").prints("needs about");
    refused("join --fund 0.05").prints("must exceed 0.1 ALGO");
    refused("leave").prints("is not a validator");
    bridge.run(bridge.register(bridge.admin(), key, 2 * ALGO));
    refused("join").prints(bridge.admin().address() + " has registered");
  }

  @Test
  void aValidatorJoinsLeavesRejoinsAndWithdraws() throws IOException {
    deploy(10, 0);
    startWith(3);
    TestRemote remote = bridge.connect(1, 2);
    run("join --bond 50");
    assertObstacle("it lasts at least until", "too young");
    bridge.passSeconds(HOUR);
    assertObstacle("less than 5 %", "too little has changed");
    bridge.awake(List.of(key));
    endEpoch();
    refused("withdraw").prints("has not left");
    run("leave");
    run("join").prints("rejoin with", " validates.");
    run("join --bond 60");
    status().prints("grows to 60, not before " + Instant.ofEpochSecond(bridge.now() + HOUR));

    run("leave").prints("Keep it running");
    bridge.passSeconds(HOUR);
    endEpoch();
    assertFalse(mayStop());

    assertSendsNothing("leave");
    refused("join").prints("left in an earlier epoch");
    remote.deliver(remote.system(SystemPayloads.confirmation(3)));
    assertTrue(mayStop());
    Instant end = Instant.ofEpochSecond(bridge.now() + 7 * DAY);
    refused("withdraw").prints("now to end it at " + end);
    run("leave").prints("60 ALGO can be withdrawn from " + end);
    bridge.passSeconds(7 * DAY - 1);
    refused("withdraw").prints("ends at " + end);
    bridge.passSeconds(1);
    run("withdraw");
    assertEquals(999, bridge.balance(owner) / ALGO);
    run("join");
    assertEquals(2 * ALGO, bond().stake());
    assertObstacle("too few validators", "too little stake has a recent heartbeat");
  }

  @Test
  void aTopUpThatWasPlannedTwiceIsPaidOnce() throws IOException {
    deploy(10, 0);
    startWith(1);
    run("join");
    ChainDescriptor file = Families.read(folder.resolve("algorand.toml"));
    try (Deployment deployment = Families.of(file).open(file, Access.COMMAND)) {
      RegistryPlanner owner =
          deployment.as(new UnrecordedKey(open("owner"))).registry(key.address(), Optional.empty());
      Plan stale =
          owner
              .planJoin(open("node"), new Endpoint("127.0.0.1", 7001), BigInteger.valueOf(5 * ALGO))
              .remaining();
      run("join --bond 3");
      IOException refusal = assertThrows(IOException.class, () -> Unrecorded.run(stale));
      assertContains(String.valueOf(refusal.getMessage()), "the bond has changed");
      assertEquals(3 * ALGO, bond().stake());

      run("join --bond 5");
      long round = bridge.round();

      Unrecorded.run(stale);

      assertEquals(round, bridge.round());
    }
    assertEquals(5 * ALGO, bond().stake());
  }

  private BridgeKey open(String name) throws IOException {
    return new NodeFolder(folder.resolve(name), new SecureRandom())
        .makeKey(SignatureSchemes.fastest(), KEYSTORE_WORK);
  }

  @Test
  void theCapAllowsPartOfABond() throws IOException {
    deploy(10, 10 * DAY);
    startWith(3);
    run("join --bond 45")
        .prints(
            "brings the bond to 30 ALGO, of the 45 ALGO",
            Instant.ofEpochSecond(bridge.now() + 5 * DAY).toString());
    assertSendsNothing("join --bond 45");
    run("leave");
    run("join").prints("rejoin with");
    bridge.passSeconds(5 * DAY);
    run("join --bond 45");
    assertEquals(45 * ALGO, bond().stake());
    assertEquals(
        "0", json("status", "node").requiredAt("/chains/0/limits/allowanceLeft").asString());
  }

  @Test
  void aKeyThatWasNotAdmittedCanOutbidTheLowestBondOfAFullSet() throws IOException {
    deploy(1, DAY);
    run("join");
    startWith(1);
    refused("join").prints("was not admitted");
    run("withdraw");
    refused("join --bond 100").prints("must exceed the lowest bond, 100 ALGO");
    run("join --bond 200");
    assertEquals(100 * ALGO + 1, bond().stake());
    run("leave").prints("below the stake floor of 50 ALGO");
  }

  @Test
  void aSlashedKeyCanNeitherJoinNorWithdraw() throws IOException {
    deploy(10, 0);
    startWith(3);
    TestRemote remote = bridge.connect(1, 2);
    run("join");
    StreamId stream = remote.incoming().reverse();
    BridgeAddress outbox = ShortAddresses.ofApplication(bridge.outbox().id());
    Bytes signature =
        key.sign(
            new AttestationText(remote.chain(), TestRemote.INBOX, Optional.of(outbox))
                .of(stream, Epoch.FIRST, 1, 9, Hash32.ZERO, Hash32.ZERO));
    bridge.run(
        bridge
            .registry()
            .report(
                bridge.user(),
                new SignedStatement(
                    stream, Epoch.FIRST, 1, 9, Hash32.ZERO, Hash32.ZERO, signature)));

    status().prints("was slashed");
    refused("join").prints("was slashed");
    refused("withdraw").prints("was slashed");
  }

  @Test
  void anEvmValidatorClaimsItsFeesOnAlgorand() throws IOException {
    deploy(10, 0);
    startWith(1);
    TestRemote remote = bridge.connect(4, 2);
    TestKey earner = remote.keys(1).getLast();
    Address payee = earner.account().address();
    init("evm", earner, "evm.toml", "algorand.toml");
    long fee = earn(remote, earner);
    long due = fee * 15 / 16 + fee / 16 / 4;
    JsonNode account = json("fees", "evm").requiredAt("/accounts/0");
    assertEquals(Long.toString(due), account.path("due").asString());
    assertEquals(payee.toString(), account.path("paidTo").asString());

    String[] claim = command("evm", "fees --claim");
    mallard(claim).fails("cannot receive less than 0.1 ALGO");
    algod.fund(payee, ALGO);

    mallard(claim).succeeds("Claimed " + AlgorandChain.ALGO.exact(BigInteger.valueOf(due)));

    assertEquals(ALGO + due, bridge.balance(payee));
    assertEquals("0", json("fees", "evm").requiredAt("/accounts/0/due").asString());
    // A validator can still collect the fees for its deliveries after it has left the validator
    // set.
    long later = earn(remote, earner) * 15 / 16;
    remote.deliver(remote.system(remote.newTable(2, 1)));
    mallard(
            "validator fees",
            "--bridge-key=" + earner.address().toHex(),
            "--chain=" + folder.resolve("algorand.toml"),
            "--claim",
            "--key=" + keystore("owner"),
            "--yes")
        .succeeds();
    assertEquals(ALGO + due + later, bridge.balance(payee));
  }

  /** Has a remote validator deliver one message, and returns its fee. */
  private static long earn(TestRemote remote, TestKey earner) throws IOException {
    OutboxEntry sent = remote.send(0, Bytes.EMPTY);
    remote.deliver(
        remote.system(earner.address(), SystemPayloads.receipt(Outcome.EXECUTED, List.of(sent))));
    return sent.fee().longValueExact();
  }
}
