package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Council;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.SetupChain;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.datatypes.Address;

/**
 * Tests that {@code mallard deploy} applies its safety settings, such as the notice period and the
 * minimum total stake, and completes an interrupted deployment.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DeployCommandTest {
  @AutoClose private SetupChain chain;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    chain = new SetupChain(folder, 31421, 0);
  }

  @BeforeEach
  void reset() throws IOException {
    chain.forgetDeployment();
  }

  @Test
  void thePlanShowsTheDefaultsAndTheyCauseNoWarning() throws Exception {
    String plan = mallard(chain.deployCommand("--dry-run")).succeeds().text();
    assertContains(plan, "a notice of 30 days.", "in 7 days;");
    assertFalse(plan.contains("test networks") || Files.exists(chain.path), plan);

    mallard(chain.deployCommand()).succeeds();
    assertEquals(chain.file().bridge().toHex(), chain.outbox().bridge().send());
    assertEquals(List.of(), warnings());
  }

  @Test
  void thePlanNamesTheSymbolAndAnUnreachableRpc() {
    mallard(chain.deployCommand("--dry-run"))
        .succeeds("the placeholder symbol C31421", "which other machines cannot reach");
    mallard(chain.deployCommand("--dry-run", "--native-symbol=ALP", "--stake-floor=3"))
        .succeeds("the symbol ALP", "at least 1 ALP each", "a stake of 3 ALP")
        .omits("placeholder", "native tokens");
  }

  @Test
  void aWebRootGetsNoSecretAndEveryRewritePrintsTheFingerprint(@TempDir Path web, @TempDir Path own)
      throws IOException {
    Path file = own.resolve("a.toml");
    Path copy = web.resolve("a.toml");
    String rpc = "http://" + chain.endpoint() + "/?key=hunter2";
    String key = "--key=" + chain.key;
    String publish = "--publish=" + web;
    String deployed =
        mallard("deploy", "--rpc=" + rpc, "--out=" + file, publish, key, "--yes").succeeds().text();
    assertContains(deployed, "/a.toml#" + Fingerprint.of(copy));
    String replaced = mallard("gateway deploy", file, "--replace", key, "--yes").succeeds().text();
    assertContains(replaced, "new fingerprint: " + Fingerprint.of(file));
    String renamed =
        mallard("deploy", "--rpc=" + rpc, "--out=" + file, publish, key, "--name=Alpha")
            .succeeds()
            .text();
    assertContains(renamed, "has changed", "Fingerprint: " + Fingerprint.of(copy));

    try (Stream<Path> published = Files.list(web)) {
      assertEquals(List.of(copy), published.toList());
    }
    assertFalse((deployed + renamed + replaced + Files.readString(copy)).contains("hunter2"));
    assertEquals(rpc + "\n", Files.readString(own.resolve("a.rpc")));
    mallard("deploy", "--rpc=" + rpc, "--out=" + copy, publish, key).fails("holds " + copy);
  }

  @Test
  void anUnsafeWebRootIsRefusedBeforeTheDeployment(@TempDir Path web) throws IOException {
    Path link = Files.createSymbolicLink(web.resolve("link"), chain.path.resolveSibling("."));
    mallard(chain.deployCommand("--publish=" + link)).fails("in a private folder");
    Files.delete(link);
    mallard(chain.deployCommand("--publish=" + link)).fails("not a writable folder");
    Path other = Files.writeString(web.resolve(chain.path.getFileName()), "other");
    mallard(chain.deployCommand("--publish=" + web)).fails("move it away");
    assertEquals("other", Files.readString(other));
    assertFalse(Files.exists(chain.path));
  }

  /** Release 0.1.0 wrote the whole URL into the chain file. */
  @Test
  void aSecretInAnExistingFileIsMovedOutBeforeTheFileIsShared() throws IOException {
    mallard(chain.deployCommand()).succeeds();
    String rpc = "http://" + chain.endpoint() + "?key=hunter2";
    String text = Files.readString(chain.path);
    Files.writeString(chain.path, text.replaceFirst("(?m)^rpc = .*", "rpc = '" + rpc + "'"));
    String refusal = mallard("fingerprint", chain.path).fails().text();
    mallard(chain.deployCommand("--dry-run")).succeeds().omits("publish the file");

    String output = mallard(chain.deployCommand()).succeeds().text();
    assertEquals(text, Files.readString(chain.path));
    assertEquals(rpc, chain.file().rpc().toString());
    assertContains(refusal, "may be secret");
    assertContains(output, "replace any password or access key");
    assertFalse((refusal + output).contains("hunter2"));

    mallard(chain.deployCommand("--public-rpc=" + rpc)).succeeds();
    assertEquals(
        Fingerprint.of(chain.path) + "\n", mallard("fingerprint", chain.path).succeeds().text());
  }

  @Test
  void aHostIsPublishedOnlyByName() throws IOException {
    // The chain's node is also the proxy, so the name is never resolved.
    String proxy = "--proxy=http://" + chain.endpoint();
    String[] unnamed = chain.deployCommand(proxy);
    unnamed[1] = "--rpc=http://own.test:8545";
    mallard(unnamed).expect(2);
    assertFalse(Files.exists(chain.path));

    String[] named = chain.deployCommand(proxy, "--public-rpc=https://public.test");
    named[1] = unnamed[1];
    mallard(named).succeeds();
    mallard(unnamed).succeeds();
    assertFalse(Files.readString(chain.path).contains("own.test"));
  }

  @Test
  void thePlanWarnsAgainstServingThePrivateRpc() {
    mallard(chain.deployCommand("--dry-run", "--public-rpc=http://" + chain.endpoint() + "/public"))
        .succeeds(
            "private URL in " + chain.path.resolveSibling("31421.rpc"), "Never let a web server");
  }

  @Test
  void optionsAreSetOnceAndShortDelaysAreMarked() throws Exception {
    String[] options = {
      "--admission=council", "--notice-days=0.5", "--stake-floor=3", "--growth-days=0"
    };
    mallard(chain.deployCommand(options))
        .succeeds(
            "12 hours (for test networks only)",
            "no cap (for test networks only)",
            "only admitted owners");
    assertEquals(2, warnings().size(), warnings().toString());

    long block = chain.client.latestBlock();
    mallard(chain.deployCommand(options)).succeeds();
    mallard(chain.deployCommand()).succeeds();
    assertEquals(block, chain.client.latestBlock(), "nothing is sent again, or reset");
    assertEquals(BigInteger.valueOf(43_200), chain.outbox().noticeSeconds().send());
    assertEquals(new BigInteger("3000000000000000000"), chain.registry().stakeFloor().send());
    assertEquals(BigInteger.ZERO, chain.registry().growthSeconds().send());
    assertTrue(chain.registry().needsAdmission().send());
  }

  @Test
  void aShortTimelockAndUnbondingPeriodAreMarked() throws Exception {
    Duration week = Duration.ofDays(7);
    RegistryRules rules =
        new RegistryRules(
            RegistryRules.StakeLocation.REGISTRY,
            BigInteger.ONE,
            10,
            Duration.ofSeconds(5),
            week,
            week.multipliedBy(2),
            Duration.ofDays(1));
    ReleasedContracts.deploy(2, chain.plan(), chain.client, chain.admin(), rules, 4);
    chain.send(
        chain.outbox(),
        chain.outbox().setWriters(chain.file().inbox().toHex(), chain.file().registry().toHex()));

    String output = warnings().toString();
    assertContains(
        output,
        "council decisions wait only 5 s (for test networks only)",
        "slashable for only 1 day (for test networks only)");
  }

  @Test
  void noFirstEpochBeginsBelowTheFloor() throws Exception {
    chain.deploy(2, "--stake-floor=3");
    String refusal =
        assertThrows(IOException.class, () -> FirstEpoch.read(chain.chainEnd(), Set.of()))
            .getMessage();
    assertContains(refusal, "stake of 1 native token, below its stake floor of 3");

    mallard(chain.deployCommand("--stake-floor=1")).succeeds();
    Unrecorded.run(FirstEpoch.read(chain.chainEnd(), Set.of()).plan().remaining());
    assertTrue(chain.chainEnd().hasEpoch());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--notice-days=-1",
        "--growth-days=1e9",
        "--stake-floor=1e30",
        "--admission=anyone",
        "--growth-days=8 --stake=staking-module"
      })
  void aBadValueIsRefusedBeforeAnythingIsWritten(String options) {
    mallard(chain.deployCommand(options.split(" ", -1))).expect(2);
    assertFalse(Files.exists(chain.path));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void anInterruptedDeploymentFinishesAtTheSameAddresses(int stepsDone) throws Exception {
    ChainFile begun = chain.plan();
    for (Step step : steps(begun).subList(0, stepsDone)) {
      Unrecorded.run(step.work());
    }

    mallard(chain.deployCommand()).succeeds();
    assertEquals(begun.bridge(), chain.file().bridge());
    assertEquals(List.of(), warnings());
  }

  @Test
  void aBridgeThatTheOutboxDoesNotNameIsAWarningUntilDeployIsRepeated() throws Exception {
    for (Step step : steps(chain.plan())) {
      if (!step.description().contains("which TokenBridge")) {
        Unrecorded.run(step.work());
      }
    }
    assertTrue(warnings().getFirst().contains("does not name the TokenBridge"));

    mallard(chain.deployCommand()).succeeds();
    assertEquals(List.of(), warnings());
  }

  @Test
  void version1DeploymentIsCompletedIfAllContractsExist() throws Exception {
    chain.beginVersion1(4);
    ChainFile begun = chain.file();
    mallard(chain.deployCommand("--admission=council")).prints("these contracts are version 1");

    mallard(chain.deployCommand()).succeeds();
    assertEquals(begun.outbox(), chain.file().outbox());
    assertEquals(ContractsVersion.UNVERSIONED.weaknesses().size(), warnings().size());
  }

  @Test
  void version1DeploymentRestartsIfAContractIsMissing() throws Exception {
    chain.beginVersion1(2);
    ChainFile begun = chain.file();

    mallard(chain.deployCommand()).succeeds("deployment restarts");
    assertNotEquals(begun.outbox(), chain.file().outbox());
    assertEquals(List.of(), warnings());
  }

  @Test
  void version20DeploymentIsCompletedOnlyIfAllContractsExist() throws Exception {
    chain.beginVersion20(1);
    mallard(chain.deployCommand()).succeeds("deployment restarts");
    assertEquals(ContractsVersion.CURRENT, chain.deployed().version());

    chain.beginVersion20(4);
    mallard(chain.deployCommand()).succeeds();
    assertEquals(ReleasedContracts.VERSION_2_0.weaknesses().size(), warnings().size());
    assertEquals(ReleasedContracts.VERSION_2_0, chain.deployed().version());
  }

  @Test
  void anUnfinishedOlderDeploymentThatHoldsABondKeepsItsChainFile() throws Exception {
    chain.beginVersion20(3);
    ChainFile begun = chain.file();
    Unrecorded.run(
        new Registration(begun.registry(), chain.admin(), chain.validator.address())
            .planJoin(chain.validator, new Endpoint("127.0.0.1", 1), BigInteger.TEN));
    assertEquals(BigInteger.TEN, chain.client.balance(begun.registry().toHex()));
    String text = Files.readString(chain.path);
    long block = chain.client.latestBlock();

    mallard(chain.deployCommand()).fails("deploy again with another file");
    assertEquals(text, Files.readString(chain.path));
    assertEquals(block, chain.client.latestBlock());
  }

  @Test
  void theCouncilOfAnotherRegistryIsAnError() throws Exception {
    mallard(chain.deployCommand()).succeeds();
    Address other = new Address(chain.file().registry().toHex());
    String council = chain.client.deploy(chain.admin(), Council.BINARY, List.of(other));
    chain.forgetDeployment();
    mallard(chain.deployCommand()).succeeds();
    chain.send(chain.bridge(), chain.bridge().setAdmin(council));

    Finding finding = DeploymentCheck.run(chain.deployed()).getFirst();
    assertEquals(Severity.ERROR, finding.severity());
    assertContains(finding.detail(), "council of another registry");
  }

  private List<Step> steps(ChainFile file) throws IOException {
    Wallet admin = chain.admin();
    RegistryRules rules = RegistryRules.defaults(BigInteger.ONE);
    return new ContractDeployment(
            new WritableChain(file, chain.client, admin),
            admin.address(),
            rules,
            Safeguards.DEFAULT)
        .transactionPlan()
        .steps();
  }

  /**
   * Runs {@code DeploymentCheck}, asserts that it reports a complete deployment, and returns the
   * texts of its warnings.
   */
  private List<String> warnings() throws IOException {
    List<Finding> findings = DeploymentCheck.run(chain.deployed());
    assertEquals(Severity.OK, findings.getFirst().severity(), findings::toString);
    return findings.stream().skip(1).map(Finding::detail).toList();
  }
}
