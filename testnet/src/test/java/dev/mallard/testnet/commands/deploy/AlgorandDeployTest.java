package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.Result.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.AlgodInventory;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Ed25519Signer;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgodEndpoint;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.deploy.AppDeployment;
import dev.mallard.operations.algorand.deploy.DeploySettings;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.server.FaultyAlgod;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Runs {@code probe}, {@code deploy} and {@code key} against a real algod. */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AlgorandDeployTest {
  private static final long FUNDS = 20_000_000;

  @AutoClose private DevAlgod algod;
  private int keys;
  private String keystore;
  private BridgeKey key;
  private Address admin;
  private Path file;
  private String url;
  private String token;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    algod = DevAlgod.start(folder);
    token = " --rpc-token-file " + Files.writeString(folder.resolve("token"), algod.token());
  }

  @BeforeEach
  void fundANewKey(@TempDir Path folder) throws IOException {
    keystore = Accounts.keystore(folder, "admin", ++keys);
    key = Accounts.key(keys);
    admin =
        Address.parse(
            mallard("key show", keystore, "--json")
                .succeeds()
                .json()
                .at("/accounts/algorand")
                .asString());
    algod.fund(admin, FUNDS);
    file = folder.resolve("a.toml");
    url = algod.url().toString();
  }

  private String[] paying(String line) {
    return (line + " --yes --key " + keystore).split(" +", -1);
  }

  private String[] deploy(String options) {
    return paying("deploy --chain-id 7 --rpc " + url + token + " --out " + file + " " + options);
  }

  private NavigableMap<Long, Application> created() throws IOException {
    return new AlgodInventory(TokenUrl.with(algod.url(), algod.token())).createdBy(admin);
  }

  private AlgorandChain chain() throws IOException {
    return AlgorandChain.connect((AlgorandChainFile) Families.read(file));
  }

  private void interruptAfter(int groups, String options) throws IOException {
    try (FaultyAlgod proxy = new FaultyAlgod(algod.http(), FaultyAlgod.Fault.LOST, groups + 1)) {
      url = proxy.url();
      mallard(deploy(options)).fails();
    }
    url = algod.url().toString();
  }

  @Test
  void probeDetectsTheFamilyFromTheUrl() throws IOException {
    mallard("probe", "--rpc", url).fails("missing or wrong", "algod.token");
    mallard("probe", "--rpc=" + TokenUrl.with(algod.url(), algod.token()), "--json")
        .succeeds()
        .has("/ok=true", "/family='algorand'", "/profile/v42-features/value='true'");
  }

  @Test
  void aWebRootGetsNoToken(@TempDir Path web) throws IOException {
    Path copy = web.resolve(file.getFileName());
    mallard(deploy("--publish " + web))
        .succeeds("the symbol ALGO", ".toml#" + Fingerprint.of(copy));
    try (Stream<Path> published = Files.list(web)) {
      assertEquals(List.of(copy), published.toList());
    }
    assertFalse(Files.readString(copy).contains(algod.token()));
    assertEquals(TokenUrl.with(algod.url(), algod.token()), Families.read(file).rpc());
  }

  @Test
  void thePlanStatesTheCostAndASecondRunChangesNothing() throws IOException {
    String plan = mallard(deploy("--dry-run")).succeeds().text();
    assertContains(
        plan,
        "a notice of 30 days.",
        "at least 1 ALGO each",
        "within 300 rounds.",
        "too young to show its setting",
        "MaxBlockHistoryLookback");
    assertFalse(plan.contains("test networks") || Files.exists(file), plan);
    assertEquals(Map.of(), created());

    long before = algod.client().account(admin).spendable();
    String output = mallard(deploy("")).succeeds().text();
    Account after = algod.client().account(admin);
    assertContains(
        plan,
        "It pays about "
            + AlgorandChain.ALGO.rounded(BigInteger.valueOf(before - after.spendable())));
    assertEquals(
        DeploySettings.defaults(new RsmId(7), admin), chain().reader().globals().settings());
    String text = Files.readString(file);
    assertFalse((output + text).contains(algod.token()));

    mallard(deploy("")).succeeds();
    mallard(deploy("--bond-min 2")).fails("at least 1 ALGO each");
    mallard(deploy("--window-rounds 200")).fails("within 300 rounds");
    assertEquals(text, Files.readString(file));
    assertEquals(after, algod.client().account(admin));
  }

  @Test
  void optionsReachTheApplications() throws IOException {
    Address guardian = algod.newAccount(0).address();
    mallard(
            deploy(
                "--guardian "
                    + guardian
                    + " --window-rounds 20 --bond-min 2.5 --stake-floor 3 --notice-days 0.5"
                    + " --growth-days 0 --test-network --epoch-seconds 5 --name One"))
        .succeeds("20 rounds (for test networks only)");
    RegistryRules rules =
        new RegistryRules(2_500_000, 100, 5, 604_800, 2_592_000, 604_800, 0, 3_000_000);
    assertEquals(
        new AppSettings(new RsmId(7), guardian, 43_200, 20, rules),
        chain().reader().globals().settings());
    mallard(deploy("")).succeeds();
    assertEquals("One", chain().file().name());
  }

  @Test
  void aNewDeploymentListsItsAssetsOnceAndKeepsThem() throws IOException {
    Ed25519Signer issuer = algod.newAccount(FUNDS);
    long gold = TestAsset.create(algod.client(), issuer, "GOLD").id();
    long tin = TestAsset.create(algod.client(), issuer, "TIN").id();
    String option = " --token " + gold;
    mallard(deploy(option + " --token " + Long.MAX_VALUE)).fails("is no asset");
    assertEquals(Map.of(), created());

    interruptAfter(4, option + option);
    mallard(deploy("")).succeeds();
    assertContains(chain().file().toToml(), "tokens = [" + gold + "]");

    mallard(deploy("--token " + tin)).succeeds("lists more assets now");
    assertContains(chain().file().toToml(), "tokens = [" + gold + ", " + tin + "]");
  }

  static Stream<Arguments> interruptions() {
    return Stream.of(FaultyAlgod.Fault.values())
        .flatMap(fault -> Stream.of(1, 2, 3, 4, 5).map(group -> Arguments.of(fault, group)));
  }

  @ParameterizedTest
  @MethodSource("interruptions")
  void anInterruptedRunCreatesNothingTwice(FaultyAlgod.Fault fault, int group) throws IOException {
    try (FaultyAlgod proxy = new FaultyAlgod(algod.http(), fault, group)) {
      url = proxy.url();
      mallard(deploy("")).fails("repeat the command to resume");
      // In the same round, the second run would send the very same transaction.
      algod.makeBlock();
      mallard(deploy("")).succeeds();
      assertEquals(4, created().size());
      assertTrue(chain().reader().registryState().isPresent());
    }
  }

  @Test
  void aRegistryThatAnotherAccountInitializedIsCompleted() throws IOException {
    interruptAfter(4, "");
    BridgeApps apps = ((AlgorandChainFile) Families.read(file)).apps();
    Ed25519Signer other = algod.newAccount(FUNDS);
    new BridgeCaller(algod.client(), apps)
        .execute(
            other,
            apps.registry()
                .initialize(other, DeploySettings.defaults(new RsmId(7), admin).rules()));
    mallard(deploy("")).succeeds();
    assertEquals(apps, chain().apps());
  }

  @Test
  void anUnfinishedDeploymentOfAnEarlierReleaseIsNotLinked() throws IOException {
    URI rpc = TokenUrl.with(algod.url(), algod.token());
    AlgodEndpoint node = AlgodEndpoint.detect(rpc);
    Signer signer = node.wallet(key).signer();
    AppSettings settings = DeploySettings.defaults(new RsmId(7), admin);
    Generation old = Generation.V0_3_0;
    long outbox =
        create(
            node,
            OutboxClient.create(old, signer, settings.chain(), admin, settings.noticeSeconds()));
    long registry = create(node, RegistryClient.create(old, signer, outbox, settings.rules()));
    long inbox = create(node, InboxClient.create(old, signer, outbox, settings.windowRounds()));
    create(node, TokenClient.create(old, signer, outbox));
    BridgeApps apps = BridgeApps.of(outbox, inbox, registry);
    new AlgorandChainFile(settings.chain(), rpc, node.genesisHash(), apps, 0, ChainListing.NONE)
        .write(file);

    mallard(deploy("")).fails("release 0.3.0 left", "with another file");
    assertEquals(Optional.empty(), BridgeReader.find(node.algod(), outbox));
    file = file.resolveSibling("b.toml");
    mallard(deploy("")).succeeds();
    assertEquals(Optional.of(Generation.CURRENT), chain().reader().globals().generation());
  }

  private long create(AlgodEndpoint node, Transaction creation) throws IOException {
    return new GroupPlanner(node.algod(), node.wallet(key).signer())
        .execute(List.of(creation), Optional.of(node.genesisHash()))
        .getFirst()
        .applicationId();
  }

  @Test
  void otherDeploymentsAreNotAdopted() throws IOException {
    interruptAfter(1, "--notice-days 0");
    mallard(deploy("")).succeeds("with other settings");
    AppSettings settings = chain().reader().globals().settings();
    assertEquals(Duration.ofDays(30).toSeconds(), settings.noticeSeconds());

    AlgorandChainFile second =
        AppDeployment.run(
            chain().file().rpc(), new UnrecordedKey(key), settings, file.resolveSibling("b.toml"));
    assertEquals(9, created().size());

    String mixed =
        Files.readString(file)
            .replaceFirst("inbox-app = \\d+", "inbox-app = " + second.apps().inbox().id());
    Files.writeString(file, mixed);
    mallard(deploy("--name Two")).fails("not one deployment");
    assertEquals(mixed, Files.readString(file));
  }

  @Test
  void keySendPaysOnceAndKeepsMinimumBalances() throws IOException {
    mallard(deploy("")).succeeds();
    Address to = algod.newAccount(0).address();
    String options = " --chain " + file + " --amount ";
    String send = "key send " + to + options;
    mallard(paying(send + "0.099999")).fails("at least 0.1 ALGO");
    mallard(paying(send + "17")).fails("and needs about");
    mallard(paying(send + "1 --rpc " + url + token)).fails("named twice");
    Address outbox = Address.ofApplication(chain().apps().outbox().id());
    mallard(paying("key send " + outbox + options + 1)).fails("would be lost");

    JsonNode report = mallard(paying(send + "0.1"), "--json").succeeds().json();
    assertHas(
        report, "/from='" + admin + "'", "/transfers/0/chain=7", "/transfers/0/amount='100000'");
    assertEquals(
        algod
            .client()
            .block(algod.client().status().lastRound())
            .transactions()
            .getFirst()
            .id()
            .toString(),
        report.at("/transfers/0/transaction").asString());
    try (FaultyAlgod proxy = new FaultyAlgod(algod.http(), FaultyAlgod.Fault.UNANSWERED, 1)) {
      mallard(paying("key send " + to + " --amount 1 --rpc " + proxy.url() + token))
          .fails("is unconfirmed", "until round");
    }
    assertEquals(1_100_000, algod.client().account(to).amount());
    mallard("key show", keystore, "--chain=" + file, "--json")
        .succeeds()
        .has("/balances/0/spendable='" + algod.client().account(admin).spendable() + "'");
  }
}
