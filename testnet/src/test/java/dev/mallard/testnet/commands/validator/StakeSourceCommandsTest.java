package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.contract.StakeStubs.CUSTOM;
import static dev.mallard.testnet.harness.contract.StakeStubs.SFC;
import static dev.mallard.testnet.harness.contract.StakeStubs.STUB;
import static dev.mallard.testnet.harness.contract.StakeStubs.VALIDATORS;
import static dev.mallard.testnet.harness.contract.StakeStubs.address;
import static dev.mallard.testnet.harness.contract.StakeStubs.installSonic;
import static dev.mallard.testnet.harness.contract.StakeStubs.recordedBlocks;
import static dev.mallard.testnet.harness.contract.StakeStubs.seconds;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.evm.stake.CosmosSource;
import dev.mallard.operations.evm.stake.CoverageReader;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.StubContract;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicStruct;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.crypto.Hash;
import org.web3j.crypto.Sign;
import org.web3j.utils.Numeric;

/** Tests the commands that use a chain's own validators, against stubs of the chain's contracts. */
@Tag("system")
@Tag("EPOCH-10")
final class StakeSourceCommandsTest {
  private static final String PRECOMPILE_ERROR =
      "rpc error: code = Internal desc = validator not found";

  @TempDir private Path folder = Path.of("");
  @AutoClose private SetupChain chain;

  @BeforeEach
  void start() throws IOException {
    chain = new SetupChain(folder, 31_481, 0);
  }

  @Test
  void anUnusableSourceIsRefusedBeforeAnythingIsSent() throws IOException {
    assertRefused("no source of the chain's own validators", "--stake=chain");
    assertRefused("does not answer", "--stake=staking-module");
    String validatorContract = "--validator-contract=" + STUB.toHex();
    assertRefused(
        "--validator-contract: there is no contract at", "--stake=chain", validatorContract);
    assertRefused("there is no contract at", CUSTOM);
    chain.rpc.order("anvil_setCode", STUB.toHex(), "0x5f5ffd"); // Reverts.
    assertRefused("does not answer", "--stake=chain", validatorContract);
    assertRefused("does not answer", CUSTOM);
    chain.rpc.order("anvil_setCode", STUB.toHex(), "0x60645f5260205ff3"); // Returns 100.
    assertRefused("so any account could join", CUSTOM);
    StubContract module = StubContract.install(chain.rpc, STUB);
    assertRefused("knows no validator", CUSTOM);
    module.answer("stakeOf", new Address(chain.admin().address()), ONE);
    assertRefused("lower --bond-min", CUSTOM);

    installSonic(chain, Duration.ofDays(7));
    assertRefused("does not answer", "--stake=staking-module");
    assertRefused("--test-network", "--stake=chain");
    assertRefused("longer than the chain's", "--stake=chain", "--unbonding-days=14");
  }

  @Test
  void theTrustingPeriodFollowsTheChainAndThenStays() throws Exception {
    StubContract constants = installSonic(chain, Duration.ofDays(30));
    mallard("probe", chain.deployCommand()[1], "--json")
        .succeeds()
        .has("/validatorSource='sonic_sfc'");
    mallard(chain.deployCommand("--stake=chain")).succeeds("take the escrow");
    assertEquals(seconds(Duration.ofDays(20)), chain.registry().tableSeconds().send());

    constants.answer("withdrawalPeriodTime", seconds(Duration.ofDays(7)));
    mallard(chain.deployCommand("--stake=chain")).succeeds();
    mallard(chain.deployCommand("--stake=chain", "--unbonding-days=30")).succeeds();
    mallard(chain.deployCommand("--stake=chain", "--unbonding-days=21"))
        .fails("another --unbonding-days");
    mallard(chain.deployCommand("--stake=bonds")).fails("another --stake");

    chain.forgetDeployment();
    constants.answer("withdrawalPeriodTime", seconds(Duration.ofMinutes(1)));
    mallard(chain.deployCommand("--stake=chain", "--test-network")).succeeds();
    assertEquals(seconds(Duration.ofHours(16)), chain.registry().tableSeconds().send());
  }

  @Test
  void aValidatorBacksOneBridgeKeyThroughItsNewestOwner() throws Exception {
    installSonic(chain, Duration.ofDays(21));
    mallard(chain.deployCommand("--stake=chain")).succeeds();
    String owner = Accounts.keystore(folder, "owner", 1);
    Home node = node();
    mallard(join(node, owner)).fails("mallard validator authorize");
    String first = authorize(0, Wallet.open(chain.client, 1).address(), "first.json");
    mallard(join(node, chain.key, first)).fails("names the owner");
    mallard(join(node, owner, first)).succeeds();
    assertEquals(Map.of(node.key(), tokens(60)), stakes());

    // Authorizations are ordered by the second in which they were made, so this one is postdated.
    Path unsigned = folder.resolve("second.json");
    mallard(
            "validator authorize",
            chain.path,
            "--owner=" + chain.admin().address(),
            "--validator=" + address(0),
            "--out=" + unsigned)
        .succeeds();
    long later = Authorization.read(unsigned).issuedAt() + 60;
    String typedData =
        Files.readString(unsigned).replaceFirst("(\"issuedAt\": )\\d+", "$1" + later);
    String second = "--authorization=" + Files.writeString(unsigned, typedData);
    Home spare = node();
    mallard(join(spare, chain.key, second)).fails("is not signed");
    mallard(join(spare, chain.key, second, sign(typedData, 1)))
        .fails("not signed by its validator");
    mallard(join(spare, chain.key, second, sign(typedData, 0))).fails("rotate-key");
    mallard(
            "validator rotate-key",
            "--config=" + spare.config(),
            "--old-key=" + node.key(),
            "--new-key=" + spare.keystore(),
            "--key=" + chain.key,
            "--fund=1",
            "--yes",
            second,
            sign(typedData, 0))
        .succeeds();
    assertEquals(Map.of(spare.key(), tokens(60)), stakes());
    mallard(join(node(), owner, first)).fails("has since authorized");
  }

  @Test
  void connectAuditAndCheckReportTrustAndCoverage() throws Exception {
    installSonic(chain, Duration.ofDays(7));
    mallard(chain.deployCommand("--stake=chain", "--test-network", "--epoch-seconds=10"))
        .succeeds();
    try (SetupChain other = new SetupChain(folder, 31_482, 0)) {
      StubContract.install(other.rpc, STUB)
          .answer("stakeOf", new Address(other.admin().address()), tokens(5));
      other.deploy(2, CUSTOM);
      Home node = Home.create(folder).configure(chain.file(), other.file());
      mallard(join(node, chain.key, authorize(0, chain.admin().address(), "first.json")))
          .succeeds();

      String a = chain.path.toString();
      String b = other.path.toString();
      mallard(Choices.complete("connect", a, b, "--key", chain.key, "--yes"))
          .succeeds(
              "60 % of the chain's stake, less than two thirds",
              "the owners of the SFC", "unverified custom adapter", "is unknown");
      mallard("check --live", "--config=" + node.config()).prints("the trusting period is only");
      mallard("audit", a, b).succeeds("the trusting period is only", "unverified custom adapter");
      mallard("audit", a, b, "--json").succeeds().has("/chains/0/validatorSource/coverage=0.0");

      sendHeartbeat(node);
      mallard("audit", a, b, "--json")
          .succeeds()
          .has(
              "/chains/0/validatorSource/source='sonic_sfc'",
              "/chains/0/validatorSource/coverage=0.6",
              "/chains/1/validatorSource/coverage=");

      chain.advanceTime(Duration.ofHours(25));
      mallard("audit", a, b).prints(" 0 % of the chain's stake runs a bridge node");

      StubContract sfc = new StubContract(chain.rpc, SFC);
      sendHeartbeat(node);
      sfc.answer("totalActiveStake", tokens(30));
      mallard("audit", a, b, "--json").succeeds().has("/chains/0/validatorSource/coverage=");
      sfc.answer("getValidator", new Uint256(1), ZERO, tokens(60), ONE); // Another layout.
      mallard("audit", a, b)
          .prints("does not answer a query with 190,000 gas", "so validators may keep");
      assertContains(
          DeploymentCheck.run(chain.deployed()).toString(),
          "deploy a new bridge, and see `mallard migrate`");
    }
  }

  @Test
  void aShortUnbondingPeriodIsReportedWhateverTheTrustingPeriod() throws Exception {
    installSonic(chain, Duration.ofDays(13));
    mallard(chain.deployCommand("--stake=chain", "--test-network", "--unbonding-days=14"))
        .succeeds();
    assertContains(
        DeploymentCheck.run(chain.deployed()).toString(), "unbonding period is only 13 days");

    try (DialectProxy proxy = new DialectProxy(anvil());
        ChainClient client = ChainClient.connect(URI.create(proxy.url()))) {
      failCalls(proxy, selector("stakeOf(address)") + "0".repeat(64), "header not found");
      assertContains(
          DeploymentCheck.run(new DeployedChain(chain.file(), client)).toString(),
          "could not check",
          "unbonding period is only 13 days");
    }
  }

  @Test
  void aFailedRpcIsNotTakenForTheSourcesAnswer() throws Exception {
    installSonic(chain, Duration.ofDays(14));
    try (DialectProxy proxy = new DialectProxy(anvil());
        ChainClient client = ChainClient.connect(URI.create(proxy.url()))) {
      failCalls(proxy, "0x" + selector("withdrawalPeriodTime()"), "header not found");
      String[] deploy = chain.deployCommand("--stake=chain", "--unbonding-days=21");
      deploy[1] = "--rpc=" + proxy.url();
      mallard(deploy)
          .fails("could not read the chain's unbonding period", "try again")
          .omits("give --unbonding-days");
      assertFalse(Files.exists(chain.path));

      mallard(chain.deployCommand("--stake=chain")).succeeds();
      DeployedChain deployed = new DeployedChain(chain.file(), client);
      failCalls(proxy, selector("totalStake()"), "header not found");
      assertThrows(IOException.class, () -> CoverageReader.ofKeys(deployed, List.of()));
      failCalls(proxy, selector("totalStake()"), "stack underflow (0 <=> 1)");
      assertEquals(Optional.empty(), CoverageReader.ofKeys(deployed, List.of()).share());
    }
  }

  @Test
  void onlyThePrecompilesOwnErrorLeavesTheCosmosTotalUnknown() throws Exception {
    try (DialectProxy proxy = new DialectProxy(anvil());
        ChainClient client = ChainClient.connect(URI.create(proxy.url()))) {
      CosmosSource cosmos = new CosmosSource(client);
      failCalls(proxy, "0x", PRECOMPILE_ERROR);
      assertEquals(Optional.empty(), cosmos.totalStake(STUB));
      for (String message :
          List.of(
              "header not found",
              "internal error",
              "rpc error: code = DeadlineExceeded desc = context deadline exceeded",
              "rpc error: code = Internal desc = execution aborted (timeout = 5s)",
              "rpc error: code = Unknown desc = rpc error: code = Internal desc = no proposer")) {
        failCalls(proxy, "0x", message);
        assertThrows(IOException.class, () -> cosmos.totalStake(STUB), message);
      }
      proxy.setRules(
          List.of(call -> {
            throw new IOException("the proxy drops the connection");
          }));
      assertThrows(IOException.class, () -> cosmos.totalStake(STUB));
    }
  }

  @Test
  void theGivenUnbondingPeriodReplacesOnlyThePrecompilesOwnError() throws Exception {
    try (DialectProxy proxy = new DialectProxy(anvil())) {
      String[] deploy = chain.deployCommand("--stake=staking-module", "--unbonding-days=21");
      deploy[1] = "--rpc=" + proxy.url();
      proxy.setRules(List.of(asCosmosWithoutUndelegation("request timed out")));
      mallard(deploy)
          .fails("could not read the chain's unbonding period", "try again")
          .omits("--unbonding-days");
      assertFalse(Files.exists(chain.path));

      proxy.setRules(List.of(asCosmosWithoutUndelegation(PRECOMPILE_ERROR)));
      mallard(deploy).succeeds("so --unbonding-days is not checked");
    }
  }

  @Test
  void anUnbondingPeriodThatTheChainDoesNotRevealMustBeGiven() throws Exception {
    try (DialectProxy proxy = new DialectProxy(anvil())) {
      DialectProxy.Rule cosmos = asCosmosWithoutUndelegation(PRECOMPILE_ERROR);
      String distribution = selector("delegatorValidators(address)");
      proxy.setRules(
          List.of(
              call ->
                  call.is("eth_call") && call.params().encode().contains(distribution)
                      ? call.forward()
                      : null,
              cosmos));
      String[] deploy = chain.deployCommand("--stake=staking-module");
      deploy[1] = "--rpc=" + proxy.url();
      mallard(deploy).fails("--unbonding-days");
      assertFalse(Files.exists(chain.path));
    }
  }

  @Test
  void coverageIsUnknownWhileTheHeaderAdapterIsStale() throws Exception {
    StubContract module = StubContract.install(chain.rpc, STUB);
    module.answer("stakeOf", new Address(chain.admin().address()), COIN);
    module.answer("totalStake", COIN);
    chain.deploy(2, CUSTOM);
    try (DialectProxy proxy = new DialectProxy(anvil());
        ChainClient client = ChainClient.connect(URI.create(proxy.url()))) {
      proxy.setRules(List.of(asHeaderAdapter(module)));
      DeployedChain deployed = new DeployedChain(chain.file(), client);
      List<BigInteger> listed =
          client.node().qbftHeader().orElseThrow().validators().stream()
              .map(validator -> Numeric.toBigInt(validator.toHex()))
              .toList();
      recordValidators(module, listed);
      assertTrue(CoverageReader.ofRunningNodes(deployed).share().isPresent());
      recordValidators(module, listed.subList(1, listed.size()));
      assertEquals(
          new StakeCoverage(StakeSource.QBFT_HEADERS, Optional.empty()),
          CoverageReader.ofRunningNodes(deployed));
    }
  }

  @Test
  void aValidatorThatIsVotedInAgainRecordsTheListAndThenItsStake() throws Exception {
    StubContract module = StubContract.install(chain.rpc, STUB);
    Address operator = new Address(chain.admin().address());
    module.answer("stakeOf", operator, COIN);
    chain.deploy(2, CUSTOM);
    recordValidators(module, List.of(ONE));
    DialectProxy.Rule qbft = asHeaderAdapter(module);
    try (DialectProxy proxy = new DialectProxy(anvil());
        ChainClient client = ChainClient.connect(URI.create(proxy.url()))) {
      BridgeAddress key = chain.validator.address();
      Registration registration =
          new Registration(chain.file().registry(), Wallet.open(client, 0), key);
      // Until the adapter records the changed validator list, it agrees with the StakeRegistry on
      // the validator's stake.
      assertEquals(List.of(), stepsToJoin(registration));
      proxy.setRules(List.of(qbft));
      assertEquals(
          List.of(
              "record the chain's changed validator list", "update the stake of " + key.toHex()),
          stepsToJoin(registration));
    }
  }

  @Test
  void aFailedDetectionStopsOnlyADeploymentThatNeedsIt() throws IOException {
    // Some other precompile returns this number where the Cosmos one returns a list.
    chain.rpc.order("anvil_setCode", "0x" + "0".repeat(36) + "0800", "0x60645f5260205ff3");
    assertRefused("could not tell", "--stake=chain");
    mallard("probe", chain.deployCommand()[1]).succeeds("could not tell");
    assertContains(
        mallard("probe", chain.deployCommand()[1], "--json")
            .succeeds()
            .json()
            .get("warnings")
            .toString(),
        "could not tell");
    mallard(chain.deployCommand()).succeeds("could not tell");
  }

  @Test
  void releasedCosmosAdaptersAreNotCalledUnverified() throws Exception {
    StubContract module = StubContract.install(chain.rpc, STUB);
    module.answer("stakeOf", new Address(chain.admin().address()), COIN);
    mallard(chain.deployCommand(CUSTOM)).succeeds();
    for (String binary :
        List.of(
            ReleasedContracts.binary(ContractsVersion.UNVERSIONED, CosmosStaking.class),
            ReleasedContracts.binary(ReleasedContracts.VERSION_2_0, CosmosStaking.class),
            ReleasedContracts.istanbulBinary(ReleasedContracts.VERSION_2_0, CosmosStaking.class))) {
      String released = chain.client.deploy(chain.admin(), binary, List.of());
      chain.rpc.order("anvil_setCode", STUB.toHex(), chain.client.code(released));
      assertEquals(
          new CosmosSource(chain.client),
          StakeModule.of(
                  ContractViews.latest(chain.client),
                  new StakeRegistryReader(chain.file().registry()))
              .orElseThrow()
              .source());
    }
  }

  /**
   * Returns a rule that makes the stub look like the stake adapter {@code QbftHeaderStake}, and
   * serves recorded GoQuorum blocks.
   */
  private DialectProxy.Rule asHeaderAdapter(StubContract module) throws IOException {
    module.answer("registry", Numeric.toBigInt(chain.file().registry().toHex()));
    String creation = QbftHeaderStake.BINARY;
    String runtime = "0x" + creation.substring(creation.indexOf("fe60806040") + 2);
    JsonArray blocks = recordedBlocks();
    return call -> {
      if (call.is("eth_getBlockByNumber")) {
        // The recorded GoQuorum blocks start at block 171, and the first four list the same
        // validators.
        String tag = call.params().getString(0);
        int number = tag.startsWith("0x") ? Integer.decode(tag) : 174;
        return number < 171
            ? call.forward()
            : JsonObject.of("result", blocks.getJsonObject(number - 171));
      }
      return call.is("eth_getCode") && call.params().getString(0).equals(STUB.toHex())
          ? JsonObject.of("result", runtime)
          : call.forward();
    };
  }

  /**
   * Returns a rule that presents a staking module with one validator, and fails the read of the
   * unbonding period with the given message.
   */
  private static DialectProxy.Rule asCosmosWithoutUndelegation(String message) {
    // The operator, the consensus key, whether it is jailed, its status and its tokens.
    var validator =
        new DynamicStruct(
            new Utf8String(STUB.toHex()),
            new Utf8String(""),
            new Bool(false),
            new Uint256(3),
            new Uint256(COIN));
    String validators =
        FunctionEncoder.encodeConstructor(
            List.of(new DynamicArray<>(DynamicStruct.class, validator)));
    return call -> {
      String request = call.is("eth_call") ? call.params().encode() : "";
      if (request.contains("0x" + selector("delegatorValidators(address)"))) {
        return DialectProxy.error(-32_000, message);
      }
      if (request.contains("0x" + selector("validators(string,(bytes,uint64,uint64,bool,bool))"))) {
        return JsonObject.of("result", "0x" + validators);
      }
      if (request.contains(selector("stakeOf(address)") + "0".repeat(24))) {
        BigInteger stake = request.contains(STUB.toHex().substring(2)) ? COIN : ZERO;
        return JsonObject.of("result", Numeric.toHexStringWithPrefixZeroPadded(stake, 64));
      }
      return call.forward();
    };
  }

  private static void recordValidators(StubContract module, List<BigInteger> validators)
      throws IOException {
    Stream<BigInteger> head =
        Stream.of(BigInteger.valueOf(32), BigInteger.valueOf(validators.size()));
    module.answer(
        "getValidators", Stream.concat(head, validators.stream()).toArray(BigInteger[]::new));
  }

  private URI anvil() {
    return URI.create(chain.deployCommand()[1].substring("--rpc=".length()));
  }

  /** Makes the proxy respond with an error to each simulated call that contains the given hex. */
  private static void failCalls(DialectProxy proxy, String hex, String message) {
    proxy.setRules(
        List.of(call ->
            call.is("eth_call") && call.params().encode().contains(hex)
                ? DialectProxy.error(-32_000, message)
                : call.forward()));
  }

  private static String selector(String signature) {
    return Hash.sha3String(signature).substring(2, 10);
  }

  private List<String> stepsToJoin(Registration registration) throws IOException {
    return registration
        .planJoin(chain.validator, chain.endpoint(), ZERO)
        .remaining()
        .steps()
        .stream()
        .map(Step::description)
        .toList();
  }

  private void assertRefused(String reason, String... options) throws IOException {
    BigInteger balance = chain.client.balance(chain.admin().address());
    mallard(chain.deployCommand(options)).fails(reason);
    assertEquals(balance, chain.client.balance(chain.admin().address()));
    assertFalse(Files.exists(chain.path));
  }

  /** Signs an authorization with a validator's key file, and returns the option that gives it. */
  private String authorize(int validator, String owner, String name) throws IOException {
    String hex =
        Numeric.toHexStringNoPrefixZeroPadded(VALIDATORS.get(validator).getPrivateKey(), 64);
    Path key = Files.writeString(folder.resolve("nodekey"), hex);
    Path file = folder.resolve(name);
    mallard("validator authorize", chain.path, "--owner=" + owner, "--key=" + key, "--out=" + file)
        .succeeds();
    return "--authorization=" + file;
  }

  /** Signs typed data as another tool would, and returns the option that gives the signature. */
  private static String sign(String typedData, int validator) throws IOException {
    Sign.SignatureData signature = Sign.signTypedData(typedData, VALIDATORS.get(validator));
    return Stream.of(signature.getR(), signature.getS(), signature.getV())
        .map(Numeric::toHexStringNoPrefix)
        .collect(Collectors.joining("", "--signature=0x", ""));
  }

  private void sendHeartbeat(Home node) throws IOException {
    chain.sendAs(node.key(), chain.registry(), chain.registry().awake());
  }

  private Home node() throws IOException {
    ChainFile local = chain.file();
    ChainFile remote =
        new ChainFile(
            new RsmId(7),
            local.rpc(),
            local.outbox(),
            local.inbox(),
            local.registry(),
            local.bridge(),
            1,
            List.of());
    return Home.create(folder).configure(local, remote);
  }

  private static String[] join(Home node, String key, String... options) {
    return words("validator join", "--config=" + node.config(), "--key=" + key, "--yes", options);
  }

  /** Returns the stake of each candidate, by bridge key. */
  private Map<String, BigInteger> stakes() throws Exception {
    List<?> candidates = chain.registry().candidates().send();
    return candidates.stream()
        .map(StakeRegistry.Validator.class::cast)
        .collect(Collectors.toMap(each -> each.bridgeKey, each -> each.stake));
  }
}
