package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.contracts.QbftContractStake;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.validator.AuthorizedOperator;
import dev.mallard.operations.evm.validator.Operator;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.Result;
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
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Address;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Keys;
import org.web3j.crypto.Sign;
import org.web3j.utils.Numeric;

/**
 * Tests the {@code validator} commands against the QBFT contract adapter and a stub of the chain's
 * validator list. The chain has two validators: the administrator, and the one under test.
 */
@Tag("system")
@Tag("EPOCH-10")
final class QbftValidatorCommandsTest {
  private static final BridgeAddress ADAPTER = BridgeAddress.fromHex("0x" + "77".repeat(20));
  private static final BridgeAddress LIST = BridgeAddress.fromHex("0x" + "78".repeat(20));
  private static final ECKeyPair VALIDATOR_KEY = ECKeyPair.create(BigInteger.valueOf(501));
  private static final String VALIDATOR = "0x" + Keys.getAddress(VALIDATOR_KEY);
  private static final String NO_STAKE = "no longer gives this validator enough stake";

  @TempDir private Path folder = Path.of("");
  @AutoClose private SetupChain chain;
  @AutoClose private SetupChain other;
  private Home node;
  private String owner;
  private Instant authorizedAt;

  @BeforeEach
  void start() throws Exception {
    chain = new SetupChain(folder, 31_483, 0);
    other = new SetupChain(folder, 31_484, 0);
    other.deploy(2);
    deployWithAdapter();
    listValidators(chain.admin().address(), VALIDATOR);
    Unrecorded.run(planJoin(chain.admin(), chain.validator.address()).remaining());

    node = newNode();
    owner = Accounts.keystore(folder, "owner", 1);
    // The validator's clock is two hours ahead.
    authorizedAt = Instant.ofEpochSecond(Instant.now().getEpochSecond()).plus(Duration.ofHours(2));
    mallard(command("join", owner, authorization(1, authorizedAt))).succeeds();
  }

  @Test
  void aValidatorThatIsVotedOutIsNotPromisedTheNextEpoch() throws Exception {
    connect();
    listValidators(chain.admin().address());
    chain.send(chain.registry(), chain.registry().noteLosses(ZERO));
    status().prints("leaves: too little stake", NO_STAKE, "Keep it running");

    chain.endEpoch();
    status().prints("is excluded: too little stake", NO_STAKE).omits("from the next epoch on");
    mallard(command("join", owner)).succeeds(NO_STAKE).omits("from the next epoch on");
    mallard("check --live", "--config=" + node.config())
        .prints(NO_STAKE)
        .omits("`mallard validator join` and wait");

    listValidators(chain.admin().address(), VALIDATOR);
    mallard(command("join", owner)).succeeds("validates from the next epoch on");
  }

  @Test
  void aValidatorWithoutStakeCanChangeItsOwnerAndEndpointAndLeave() throws Exception {
    connect();
    listValidators(chain.admin().address());
    refusal(command("join", owner)).prints("only an active validator of the chain");
    mallard(command("join", chain.key, authorization(0, authorizedAt.plusSeconds(1))))
        .succeeds(NO_STAKE, "Keep it running")
        .omits(" validates");

    chain.send(chain.registry(), chain.registry().noteLosses(ZERO));
    Path config = Path.of(node.config());
    Files.writeString(
        config,
        Files.readString(config)
            .replaceFirst("(?m)^endpoint = .*$", "endpoint = \"127.0.0.1:7999\""));
    mallard(command("join", chain.key)).succeeds("registry to 127.0.0.1:7999");
    mallard(command("leave", chain.key)).succeeds();
    refusal(command("join", chain.key)).prints("only an active validator of the chain");
  }

  @Test
  void aVoteThatTheHeaderAdapterHasNotRecordedStopsAJoin() throws Exception {
    String creation = QbftHeaderStake.BINARY;
    String runtime = "0x" + creation.substring(creation.indexOf("fe60806040") + 2);
    Path recorded = Path.of("../contracts-abi/src/test/recorded/goquorum-headers.json");
    JsonArray blocks = new JsonObject(Files.readString(recorded)).getJsonArray("blocks");
    // This rule makes the stake adapter look like QbftHeaderStake, and serves block headers that
    // list the administrator but not the validator.
    DialectProxy.Rule qbft =
        call -> {
          if (call.is("eth_getBlockByNumber")) {
            // The recorded GoQuorum blocks start at block 171, and the first four list the same
            // validators.
            String tag = call.params().getString(0);
            int number = tag.startsWith("0x") ? Integer.decode(tag) : 174;
            return number < 171
                ? call.forward()
                : JsonObject.of("result", blocks.getJsonObject(number - 171));
          }
          return call.is("eth_getCode") && call.params().getString(0).equals(ADAPTER.toHex())
              ? JsonObject.of("result", runtime)
              : call.forward();
        };
    try (DialectProxy proxy = new DialectProxy(chain.file().rpc());
        ChainClient client = ChainClient.connect(URI.create(proxy.url()))) {
      Wallet admin = Wallet.open(client, 0);
      Wallet wallet = Wallet.open(client, 1);
      BridgeAddress key = BridgeAddress.fromHex(node.key());
      proxy.setRules(List.of(qbft));
      assertContains(
          planJoin(admin, chain.validator.address()).steps().getFirst().description(),
          "record the chain's changed validator list");
      IOException refusal = assertThrows(IOException.class, () -> planJoin(wallet, key));
      assertContains(String.valueOf(refusal.getMessage()), "has a weight of 0");
    }
  }

  @Test
  void aReplacedKeyIsNotRotatedAgain() throws Exception {
    Home second = newNode();
    String[] rotate = command("rotate-key", owner, "--new-key=" + second.keystore(), "--fund=1");
    mallard(rotate).succeeds();
    mallard(rotate).succeeds();

    String options =
        authorization(0, authorizedAt.plusSeconds(1)) + "\n--new-key=" + newNode().keystore();
    refusal(command("rotate-key", chain.key, options, "--fund=1"))
        .prints("--old-key " + second.key());
    mallard(command("rotate-key", chain.key, options, "--fund=1", "--old-key=" + second.key()))
        .succeeds();
  }

  @Test
  void aBondedKeyThatHasLeftIsNotRotated() throws Exception {
    Registration bonded =
        new Registration(other.file().registry(), other.admin(), other.validator.address());
    Unrecorded.run(bonded.planLeave());
    IOException refusal =
        assertThrows(
            IOException.class, () -> bonded.planKeyRotation(chain.validator, EarlierRuns.NONE));
    assertContains(String.valueOf(refusal.getMessage()), "first rejoin");
  }

  @Test
  void aSupersededAuthorizationIsRefusedWithBothDates() throws Exception {
    Instant fresh = authorizedAt.minus(Duration.ofHours(2));
    refusal(command("join", chain.key, authorization(0, fresh)))
        .prints("this one is dated " + fresh, "must be dated later than " + authorizedAt);
  }

  @Test
  void leaveNamesTheCommandThatTakesAnAuthorization() throws Exception {
    refusal(command("leave", chain.key)).prints("mallard validator join --authorization");
  }

  @Test
  void nothingIsCalledABondOrANativeToken() throws Exception {
    connect();
    String output = mallard(command("leave", owner)).succeeds().text() + status().text();
    assertContains(output, "no epoch begins with fewer than 1 validator.", "84 hours after");
    assertFalse(output.contains("its bond"), output);
  }

  @Test
  void aNewKeyNeedsNoFundsWhereGasIsFree() throws Exception {
    String newKey = "--new-key=" + newNode().keystore();
    refusal(command("rotate-key", owner, newKey)).prints("add --fund 1");

    chain.rpc.order("anvil_setNextBlockBaseFeePerGas", "0x0");
    chain.mine(1);
    ChainFile file = chain.file();
    try (DialectProxy proxy = new DialectProxy(file.rpc())) {
      // Anvil suggests a tip even when its base fee is zero.
      proxy.setRules(
          List.of(call ->
              call.is("eth_gasPrice") || call.is("eth_maxPriorityFeePerGas")
                  ? JsonObject.of("result", "0x0")
                  : call.forward()));
      Path config = Path.of(node.config());
      Files.writeString(
          config, Files.readString(config).replace(file.rpc().toString(), proxy.url()));
      mallard(command("rotate-key", owner, newKey)).succeeds("validates in its place");
    }
  }

  /** Deploys with a stub, because anvil has no QBFT headers, and puts the adapter in its place. */
  private void deployWithAdapter() throws IOException {
    StubContract.install(chain.rpc, ADAPTER)
        .answer("stakeOf", new Address(chain.admin().address()), COIN);
    mallard(chain.deployCommand("--stake-module=" + ADAPTER.toHex())).succeeds();
    String built =
        chain.client.deploy(
            chain.admin(),
            QbftContractStake.BINARY,
            List.of(new Address(chain.file().registry().toHex()), new Address(LIST.toHex())));
    chain.rpc.order("anvil_setCode", ADAPTER.toHex(), chain.client.code(built));
    for (String slot : List.of("0x0", "0x3")) { // The registry, and the validator contract.
      String value = chain.rpc.ask("eth_getStorageAt", built, slot, "latest");
      chain.rpc.order("anvil_setStorageAt", ADAPTER.toHex(), slot, value);
    }
  }

  /** Plans a join of the administrator's bridge key, or of a key that is already registered. */
  private Plan planJoin(Wallet wallet, BridgeAddress key) throws IOException {
    BridgeAddress registry = chain.file().registry();
    Operator operator = AuthorizedOperator.resolve(registry, wallet, key, Optional.empty());
    return new Registration(registry, operator, key)
        .planJoin(chain.validator, new Endpoint("127.0.0.1", 1), ZERO);
  }

  private void listValidators(String... validators) throws IOException {
    Stream<BigInteger> head =
        Stream.of(BigInteger.valueOf(32), BigInteger.valueOf(validators.length));
    StubContract.install(chain.rpc, LIST)
        .answer(
            "getValidators",
            Stream.concat(head, Stream.of(validators).map(Numeric::toBigInt))
                .toArray(BigInteger[]::new));
  }

  private void connect() {
    mallard(Choices.complete(words("connect", chain.path, other.path, "--key", chain.key, "--yes")))
        .succeeds();
  }

  private Home newNode() throws IOException {
    return Home.create(folder).configure(chain.file(), other.file());
  }

  private Result status() {
    return mallard("validator status", "--config=" + node.config()).succeeds();
  }

  /** Returns a {@code validator} command for the node. Each line of an option is one argument. */
  private String[] command(String name, String key, String... options) {
    return Stream.concat(
            Stream.of("validator", name, "--config=" + node.config(), "--key=" + key, "--yes"),
            Stream.of(options).flatMap(String::lines))
        .toArray(String[]::new);
  }

  /** Asserts that a command fails without sending a transaction, and returns its output. */
  private Result refusal(String... command) throws IOException {
    List<BigInteger> before = nonces();
    Result output = mallard(command).fails();
    assertEquals(before, nonces(), output::toString);
    return output;
  }

  private List<BigInteger> nonces() throws IOException {
    return List.of(
        chain.client.nonce(chain.admin().address()),
        chain.client.nonce(Wallet.open(chain.client, 1).address()));
  }

  /** Returns the options, one per line, that authorize a test account with the given date. */
  private String authorization(int account, Instant date) throws IOException {
    Path file = folder.resolve("authorization" + account + ".json");
    mallard(
            "validator authorize",
            chain.path,
            "--owner=" + Wallet.open(chain.client, account).address(),
            "--validator=" + VALIDATOR,
            "--out=" + file)
        .succeeds();
    String typedData =
        Files.readString(file)
            .replace(
                "\"issuedAt\": " + Authorization.read(file).issuedAt(),
                "\"issuedAt\": " + date.getEpochSecond());
    Files.writeString(file, typedData);
    Sign.SignatureData signature = Sign.signTypedData(typedData, VALIDATOR_KEY);
    return Stream.of(signature.getR(), signature.getS(), signature.getV())
        .map(Numeric::toHexStringNoPrefix)
        .collect(Collectors.joining("", "--authorization=" + file + "\n--signature=0x", ""));
  }
}
