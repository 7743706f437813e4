package dev.mallard.testnet.commands.validator;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.contract.StakeStubs.installSonic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.MallardNode;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.RunningCommand;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.StakeStubs;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;

/** Tests {@code mallard validator setup} on two anvil chains. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ValidatorSetupTest {
  private static final BigInteger TOKEN = BigInteger.TEN.pow(18);
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir private static Path folder = Path.of("");
  @AutoClose private SetupChain alpha;
  @AutoClose private SetupChain beta;

  @BeforeAll
  void deploy() throws IOException {
    alpha = new SetupChain(folder, 31451, 0);
    beta = new SetupChain(folder, 31452, 0);
    mallard(alpha.deployCommand("--native-symbol=ALP")).succeeds();
    mallard(beta.deployCommand()).succeeds();
  }

  @Test
  void badInputSendsNothingAndACorrectedRunSucceeds() throws IOException {
    Home home = new Home(alpha, beta);
    BigInteger nonce = alpha.admin().nonce();
    String closed = "http://127.0.0.1:" + FreePorts.pick(1).getFirst();
    Map<String, String> errors =
        Map.of(
            "--password-file=" + Files.writeString(folder.resolve("wrong"), "wrong"),
            "password",
            "--rpc=" + closed,
            "does not respond",
            "--rpc=" + beta.file().rpc(),
            "serves chain 31452, not 31451",
            "--remote-rpc=31452=" + closed,
            "remote chain 31452: could not reach",
            "--chain=" + withWrongBridge(alpha),
            "is not the TokenBridge",
            "--remote=" + withWrongBridge(beta),
            "is not the TokenBridge",
            "--fund=0",
            "give a higher --fund");
    errors.forEach((option, error) -> mallard(home.setup(option)).fails(error));
    // The balance covers either the bond or the funding of the node's account, but not both.
    BigInteger most =
        alpha.client.balance(alpha.admin().address()).divide(TOKEN).subtract(BigInteger.TEN);
    mallard(home.setup("--bond=" + most, "--fund=" + most)).fails("needs");
    mallard(home.setup("--dry-run", "--bond=1200")).succeeds("bond 1200 ALP", "pays 1201 ALP");
    assertEquals(nonce, alpha.admin().nonce());
    assertFalse(Files.exists(home.node.config()));

    mallard(home.setup())
        .succeeds(
            "pending registry",
            "pending chain 31452",
            "repeat the pending checks",
            "your bridge key: " + home.key.address().toHex(),
            "Next: mallard run --config");
    mallard(home.setup("--json")).succeeds("\"joined\"");
    assertEquals(nonce.add(BigInteger.TWO), alpha.admin().nonce());
  }

  @Test
  void aRepeatedRunAppliesOrRefusesEachChangedOption() throws IOException {
    Home home = new Home(alpha, beta);
    Path data = Files.createTempDirectory(folder, "data");
    mallard(home.setup("--data=" + data)).succeeds();
    Path config = home.node.config();
    String before = "# My note.\n" + Files.readString(config);
    Files.writeString(config, before);
    Path renamed =
        Files.writeString(
            folder.resolve("renamed.toml"), "name = \"Other\"\n" + Files.readString(beta.path));
    int port = FreePorts.pick(1).getFirst();
    String moved = "--endpoint=127.0.0.1:" + port;

    mallard(home.setup("--data=" + data + "2")).fails("has signed");
    mallard(home.setup("--remote=" + renamed)).fails("chain-31452.toml differs");
    mallard(home.setup("--chain=" + withWrongBridge(alpha))).fails("another deployment");
    mallard(home.setup("--rpc=" + beta.file().rpc())).fails("serves chain 31452");
    String rpc = beta.file().rpc() + "/?key=1";
    String ownRpc = "--rpc=" + alpha.file().rpc() + "/?key=1";
    mallard(home.setup(ownRpc, "--remote-rpc=31452=" + rpc, "--dry-run"))
        .succeeds("from --remote-rpc. `mallard reload` applies that to a running node.");
    mallard(home.setup(ownRpc, moved, "--dry-run"))
        .succeeds("A running node needs a restart, because of net.endpoint, net.port.");
    assertEquals(before, Files.readString(config));

    mallard(home.setup(moved, "--bond=39", "--remote-rpc=31452=" + rpc))
        .succeeds("done: set the node's endpoint", "--bond has no effect");
    assertContains(Files.readString(config), "# My note.", data.toString(), "port = " + port, rpc);
  }

  @Test
  void aListingThatTheGivenFileLacksIsNamed() throws IOException {
    Home home = new Home(alpha, beta);
    var route = beta.file().inbox();
    home.node.writeChain(beta.file().with(beta.file().applications().withRoute(route)));
    mallard(home.setup("--dry-run"))
        .succeeds("mallard route unlist " + route.toHex() + " --at 31452 --chain ");
  }

  @Test
  void aPendingPaymentIsNotRepeated() throws Exception {
    Home home = new Home(alpha, beta);
    String account = home.key.address().toHex();
    alpha.rpc.order("evm_setAutomine", false);
    alpha.client.send(alpha.admin(), account, TOKEN, "0x", 21_000);
    mallard(home.setup("--dry-run")).succeeds("can be slashed");

    try (RunningCommand setup = new RunningCommand(home.setup())) {
      try {
        setup.awaitOutput("ending transaction");
      } finally {
        alpha.rpc.order("evm_setAutomine", true);
        alpha.mine(1);
      }
      assertContains(setup.awaitEnd().succeeds().out(), "waiting for a pending transaction");
    }
    assertEquals(TOKEN, alpha.client.balance(account));
  }

  @Test
  void aPaymentThatArrivesAfterPlanningIsNotRepeated() throws IOException {
    BridgeKey key = new Home(alpha, beta).key;
    for (BigInteger bond : List.of(TOKEN, TOKEN.shiftLeft(1))) {
      Plan stale = registration(key).planJoin(key, alpha.endpoint(), bond).remaining();
      Unrecorded.run(registration(key).planJoin(key, alpha.endpoint(), bond).remaining());
      Unrecorded.run(stale);
      assertEquals(bond, registration(key).bonded());
    }
    Plan stale = registration(key).planFunding(key.address(), TOKEN).remaining();
    Unrecorded.run(registration(key).planFunding(key.address(), TOKEN));
    Unrecorded.run(stale);
    assertEquals(TOKEN, alpha.client.balance(key.address().toHex()));
  }

  @Test
  void aStalePlanOfTwoPaymentsRepeatsNeither() throws IOException {
    BridgeKey key = new Home(alpha, beta).key;
    Unrecorded.run(registration(key).planJoin(key, alpha.endpoint(), TOKEN));
    BigInteger bond = TOKEN.shiftLeft(1);
    Registration stale = registration(key);
    Plan topUp = stale.planJoin(key, alpha.endpoint(), bond).remaining();
    Plan funding = stale.planFunding(key.address(), TOKEN).remaining();
    Unrecorded.run(registration(key).planFunding(key.address(), TOKEN));
    Unrecorded.run(registration(key).planJoin(key, alpha.endpoint(), bond).remaining());

    Unrecorded.run(topUp);
    Unrecorded.run(funding);

    assertEquals(bond, stale.bonded());
    assertEquals(TOKEN, alpha.client.balance(key.address().toHex()));
  }

  @Test
  void aSmallerPaymentByAnotherCommandDoesNotCompleteAStep() throws IOException {
    BridgeKey key = new Home(alpha, beta).key;
    BigInteger wanted = TOKEN.shiftLeft(2);
    for (BigInteger smaller : List.of(TOKEN, TOKEN.shiftLeft(1))) {
      Plan stale = registration(key).planJoin(key, alpha.endpoint(), wanted).remaining();
      Unrecorded.run(registration(key).planJoin(key, alpha.endpoint(), smaller).remaining());
      assertContains(
          assertThrows(IOException.class, () -> Unrecorded.run(stale)).toString(),
          "repeat the command");
      assertEquals(smaller, registration(key).bonded());
    }
    Plan stale = registration(key).planFunding(key.address(), wanted);
    Unrecorded.run(registration(key).planFunding(key.address(), TOKEN));
    Unrecorded.run(stale);
    assertEquals(wanted, alpha.client.balance(key.address().toHex()));
  }

  @Test
  void anUnreachableRemoteRegistryIsNotPending() throws IOException {
    Home home = new Home(alpha, beta);
    mallard(home.init("--remote-rpc=31452=http://127.0.0.1:" + FreePorts.pick(1).getFirst()))
        .succeeds();
    mallard(home.setup()).fails("FAIL  registry of chain 31452", "Nothing was sent");
  }

  @Test
  void aDryRunInAnEmptyFolderAnnouncesItsKeyAndReportsTheRpcChecks(@TempDir Path empty)
      throws IOException {
    Home home = new Home(alpha, beta);
    mallard(home.setup("--dry-run", "--dir=" + empty))
        .succeeds("Creating a new bridge key in " + empty);
    mallard(home.setup("--dry-run", "--json")).succeeds("passes the probe");
  }

  @Test
  void initKeepsTheFingerprintOfAChainFile() throws IOException {
    Home home = new Home(alpha, beta);
    String text = "# A note.\nname = \"Beta\"\n" + Files.readString(beta.path);
    Path source = Files.writeString(folder.resolve("noted.toml"), text);
    String rpc = beta.file().rpc() + "/?key=1";
    mallard(home.init("--remote=" + source, "--remote-rpc=beta=" + rpc)).succeeds();
    Path copy = home.node.config().resolveSibling("chain-31452.toml");
    assertEquals(text, Files.readString(copy));
    assertEquals(rpc, Families.read(copy).rpc().toString());
  }

  @Test
  void initKeepsAnExistingPrivateRpcFile() throws IOException {
    Home home = new Home(alpha, beta);
    home.node.writeChain(beta.file());
    String kept = beta.file().rpc() + "/?key=kept\n";
    Path file = Files.writeString(home.node.config().resolveSibling("chain-31452.rpc"), kept);
    mallard(home.init("--remote-rpc=31452=" + beta.file().rpc() + "/?key=new")).succeeds();
    assertEquals(kept, Files.readString(file));
  }

  @Test
  void nodesStartedBeforeConnectServeWithoutARestart(@TempDir Path own) throws Exception {
    try (SetupChain one = new SetupChain(own, 31453, 0);
        SetupChain other = new SetupChain(own, 31454, 0)) {
      mallard(one.deployCommand("--native-symbol=ONE")).succeeds();
      mallard(other.deployCommand()).succeeds();
      Home first = new Home(one, other);
      Home second = new Home(other, one);
      mallard(first.setup()).succeeds();
      mallard(second.setup()).succeeds();
      for (SetupChain chain : List.of(one, other)) {
        chain.rpc.order("evm_setTime", Instant.now().getEpochSecond());
        chain.rpc.order("evm_setIntervalMining", 1);
      }
      try (MallardNode node = first.start();
          MallardNode _ = second.start()) {
        waitForProcess(
            "the node waits",
            TIMEOUT,
            () -> node.view().status().health().toString().contains("mallard connect"));
        mallard(first.setup()).succeeds("pending node, start");
        mallard(
                Choices.complete(
                    words(
                        "connect",
                        one.path,
                        other.path,
                        "--coin-value=1",
                        "--key",
                        one.key,
                        "--yes")))
            .succeeds();
        mallard(
                "transfer",
                "--chain=" + one.path,
                "--chain=" + other.path,
                "--amount=1",
                "--key",
                one.key,
                "--yes",
                "--wait")
            .succeeds("executed");
        assertContains(
            node.view().status().health().toString(),
            "connected stake 100 %, needed 66.7 %",
            " ONE, enough for");
      }
      mallard(new Home(one, other).setup("--bond=1")).succeeds("in a later epoch", "pending peer");
    }
  }

  @Test
  void aChainsOwnValidatorJoinsWithAnAuthorizationAndNoBond(@TempDir Path own) throws IOException {
    try (SetupChain sonic = new SetupChain(own, 31456, 0)) {
      installSonic(sonic, Duration.ofDays(21));
      mallard(sonic.deployCommand("--stake=chain")).succeeds();
      Path file = own.resolve("authorization.json");
      String hex =
          Numeric.toHexStringNoPrefixZeroPadded(
              StakeStubs.VALIDATORS.getFirst().getPrivateKey(), 64);
      mallard(
              "validator authorize",
              sonic.path,
              "--owner=" + sonic.admin().address(),
              "--key=" + Files.writeString(own.resolve("nodekey"), hex),
              "--out=" + file)
          .succeeds();
      String[] withBond = new Home(sonic, beta).setup("--authorization=" + file);
      mallard(withBond).fails("omit --bond");
      String[] corrected =
          Stream.of(withBond).filter(word -> !word.startsWith("--bond")).toArray(String[]::new);
      mallard(corrected).succeeds("done: become the owner", "Next: mallard run");
      BigInteger nonce = sonic.admin().nonce();
      mallard(corrected).succeeds();
      assertEquals(nonce, sonic.admin().nonce());
    }
  }

  private Registration registration(BridgeKey key) throws IOException {
    return new Registration(alpha.file().registry(), alpha.admin(), key.address());
  }

  private static Path withWrongBridge(SetupChain chain) throws IOException {
    ChainFile file = chain.file();
    return Files.writeString(
        folder.resolve("wrong" + chain.id + ".toml"),
        file.toToml().replace(file.bridge().toHex(), file.registry().toHex()));
  }

  /** A validator's folder, with a keystore that opens quickly. */
  private static final class Home {
    private final NodeFolder node;
    private final BridgeKey key;
    private final List<String> defaults;

    Home(SetupChain local, SetupChain remote) throws IOException {
      Path path = Files.createTempDirectory(folder, "node");
      List<Integer> ports = FreePorts.pick(2);
      node = new NodeFolder(path, new SecureRandom());
      key = node.makeKey(SignatureSchemes.fastest(), 2);
      defaults =
          List.of(
              "validator",
              "setup",
              "--dir=" + path,
              "--chain=" + local.path,
              "--remote=" + remote.path,
              "--rpc=" + local.file().rpc(),
              "--endpoint=127.0.0.1:" + ports.getFirst(),
              "--listen-host=127.0.0.1",
              "--api-port=" + ports.getLast(),

              // These chains start an hour in the past, and mine only on demand.
              "--set=chain.head-age-seconds-max=86400",
              "--bond=40",
              "--fund=1",
              "--key=" + local.key,
              "--yes");
    }

    /** Returns the command, in which the given options replace the defaults. */
    String[] setup(String... options) {
      Map<String, String> byName = new LinkedHashMap<>();
      Stream.concat(defaults.stream(), Stream.of(options))
          .forEach(option -> byName.put(option.split("=", 2)[0], option));
      return byName.values().toArray(String[]::new);
    }

    /** Returns the {@code init} command for the same node. */
    String[] init(String... options) {
      Stream<String> shared =
          Stream.of(setup(options))
              .filter(word -> word.matches("--(dir|chain|remote|rpc|remote-rpc|endpoint)=.*"));
      return Stream.concat(Stream.of("init"), shared).toArray(String[]::new);
    }

    MallardNode start() throws IOException {
      return MallardNode.start(
          ((ConfigResult.Valid) ConfigFile.read(node.config(), Map.of(), Map.of())).config());
    }
  }
}
