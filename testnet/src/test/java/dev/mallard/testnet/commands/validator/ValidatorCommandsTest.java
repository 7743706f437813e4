package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Function;
import tools.jackson.databind.JsonNode;

/**
 * Tests the commands with which validators join and leave a real chain. The tests advance the
 * chain's clock instead of waiting.
 */
@Tag("system")
final class ValidatorCommandsTest {
  private static final String VALIDATORS = "/chains/0/validators";
  private static final RsmId CHAIN = new RsmId(31411);

  @TempDir private Path folder = Path.of("");
  @AutoClose private StubNodeApi api;
  @AutoClose private DevChain chain;
  private ChainFile contracts;
  private String owner = "";

  @BeforeEach
  void deploy() throws IOException {
    api = new StubNodeApi();
    chain = DevChain.start(folder, CHAIN.value(), 1, 6);
    String file = folder.resolve("a.toml").toString();
    String admin = Accounts.keystore(folder, "admin", 0);
    String rpc = chain.rpcUrl().toString();
    mallard("deploy", "--rpc", rpc, "--key", admin, "--out", file, "--growth-days", "0", "--yes")
        .succeeds();
    contracts = ChainFile.read(Path.of(file));
    owner = Accounts.keystore(folder, "owner", 1);
  }

  @Test
  void joiningValidatorCountsLaterAndLeavingValidatorGetsItsBondBack() throws IOException {
    List<Path> first = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      first.add(node(i));
      run(first.get(i), "join", "--bond", "25").prints("from the first epoch on");
    }
    statusJson().has("/chains/0/epoch=0");
    activate(4);
    first.forEach(this::sendHeartbeat);
    Path late = node(4);
    run(late, "join", "--bond", "20", "--fund", "1")
        .prints("from the next epoch on, if that begins after");
    status()
        .prints(
            "It can't end now: the epoch reaches its minimum age only at",
            "joins with 20, not before",
            "25 %");
    run(first.getFirst(), "leave").prints("Keep it running");
    sendHeartbeat(late);
    chain.advanceTime(Duration.ofHours(7));
    statusJson()
        .has("/chains/0/canEnd=true")
        .hasItem(VALIDATORS, "/isActive=true", "/isStaying=false");
    call(Wallet.open(chain.client, 0), "endEpoch");
    api.hold(keyOf(first.getFirst()), 0);
    ownStatus(first.getFirst()).prints("epoch 2", "may be stopped; its bond");
    runFailing(first.getFirst(), "withdraw").prints("the unbonding period ends at");
    chain.advanceTime(Duration.ofDays(7));
    status().prints("its bond of 25 native tokens can be withdrawn");
    run(first.getFirst(), "withdraw").prints("is not a validator");
    statusJson().lacksItem(VALIDATORS, "/isActive=false", "/isStaying=false");
    ownStatus(late).prints("validates");
  }

  @Test
  void aBondIsWithdrawnThoughNoBlockFollowedTheUnbondingPeriod() throws IOException {
    EvmNode anvil = chain.rpc;
    anvil.order("evm_setIntervalMining", 0);
    anvil.order("evm_setAutomine", true);
    anvil.order("evm_setTime", Instant.now().minus(Duration.ofDays(60)).getEpochSecond());
    Path node = node(0);
    run(node, "join", "--bond", "25");
    activate(1);
    run(node, "leave");
    anvil.order("evm_setTime", Instant.now().getEpochSecond());

    run(node, "withdraw").prints("produce a block");
    assertEquals(BigInteger.ZERO, chain.client.balance(contracts.registry().toHex()));
  }

  /**
   * Repeating {@code validator join} increases an existing bond, or registers a validator again
   * after it has left.
   */
  @Test
  void joiningAgainTopsUpTheBond() throws IOException {
    Path node = node(0);
    run(node, "join");
    assertJoinsWith(1);
    run(node, "join", "--bond", "30");
    assertJoinsWith(30);
    run(node, "leave");
    ownStatus(node).prints("may be stopped; its bond of 30 native tokens can be withdrawn");
    run(node, "join");
    assertJoinsWith(30);
    runFailing(node, "withdraw").prints("has not left");
    runFailing(node(1), "leave").prints("is not a validator of chain");
  }

  @Test
  void topUpDoesNotAdviseStartingANodeThatValidates() throws IOException {
    Path node = node(0);
    run(node, "join", "--bond", "25").prints("then mallard run");
    activate(1);
    sendHeartbeat(node);
    run(node, "join", "--bond", "30").omits("then mallard run");
  }

  @Test
  void statusExplainsThatNoValidatorRemains() throws IOException {
    Path node = node(0);
    run(node, "join", "--bond", "25");
    activate(1);
    run(node, "leave");
    chain.advanceTime(Duration.ofDays(8));
    status().prints("the next validator set would be empty");
  }

  @Test
  void rotatedKeyTakesOverInTheNextEpoch() throws IOException {
    Path old = node(0);
    run(old, "join", "--bond", "25");
    activate(1);
    Path next = node(1);
    String key = next.resolve("bridge-key.json").toString();
    mallard(validatorCommand(old, "rotate-key", "--new-key", key).toArray(String[]::new))
        .prints("add --fund 1");
    run(old, "rotate-key", "--new-key", key, "--fund", "1")
        .prints("Keep it running", "in its place");
    status().prints("takes over 25 from another key");
    ownStatus(next).prints("in the place of another key");
    run(old, "rotate-key", "--new-key", key).prints("in its place");
    runFailing(old, "join").prints("another key has replaced");
    chain.advanceTime(Duration.ofHours(7));
    call(Wallet.open(chain.client, 0), "endEpoch");
    api.hold(keyOf(old), 0);
    ownStatus(old).prints("is not a validator, and may be stopped");
    ownStatus(next).prints(" validates.");
  }

  @Test
  void onlyItsOwnStatusShowsThatANodeMayStop() throws IOException {
    Path old = node(0);
    run(old, "join", "--bond", "25");
    activate(1);
    Path next = node(1);
    run(old, "rotate-key", "--new-key", next.resolve("bridge-key.json").toString(), "--fund", "1");
    chain.advanceTime(Duration.ofHours(7));
    call(Wallet.open(chain.client, 0), "endEpoch");

    assertMayStop(false, old);
    api.startUp(keyOf(old));
    assertMayStop(false, old);
    api.hold(keyOf(next), 0);
    assertMayStop(false, old);
    api.hold(keyOf(old), 1);
    assertMayStop(false, old);
    run(old, "leave").prints("Keep it running: it holds 1 bundle that");
    api.hold(keyOf(old), 0);
    assertMayStop(true, old);
  }

  @Test
  void replacingALostKeyAssumesNeitherItsNodeNorTheKey() throws IOException {
    Path lost = node(0);
    run(lost, "join", "--bond", "25");
    activate(1);
    Path next = node(1);
    String key = next.resolve("bridge-key.json").toString();
    run(next, "rotate-key", "--old-key", keyOf(lost), "--new-key", key, "--fund", "1")
        .omits("Keep it running", "Keep the old key")
        .prints("If its node still runs", "can get the whole bond slashed until");
  }

  private static void assertMayStop(boolean expected, Path home) {
    JsonNode node = ownNode(home);
    assertEquals(expected, node.required("mayStop").asBoolean(), node.toString());
    assertEquals(expected, node.toString().contains("may be stopped"), node.toString());
  }

  private static String keyOf(Path home) {
    return ownNode(home).required("bridgeKey").asString();
  }

  private static JsonNode ownNode(Path home) {
    return mallard("validator status", "--config", config(home), "--json")
        .succeeds()
        .json()
        .required("node");
  }

  private Path node(int number) throws IOException {
    Path home = Files.createDirectory(folder.resolve("node" + number));
    SecureRandom random = new SecureRandom();
    ValidatorKeys.generate(random)
        .save(home, random); // A test keystore is quicker to decrypt than a production one.
    Path remote = folder.resolve("b.toml");
    ChainFile other =
        new ChainFile(
            new RsmId(CHAIN.value() + 1),
            contracts.rpc(),
            contracts.outbox(),
            contracts.inbox(),
            contracts.registry(),
            contracts.bridge(),
            1,
            List.of());
    Files.writeString(remote, other.toToml());
    String local = folder.resolve("a.toml").toString();
    mallard(
            "init",
            "--chain",
            local,
            "--remote",
            remote,
            Choices.rpc(Path.of(local)),
            "--endpoint",
            "127.0.0.1:" + (700 + number),
            "--api-port",
            String.valueOf(api.port()),
            "--dir",
            home)
        .succeeds();
    return home;
  }

  private static String config(Path home) {
    return home.resolve("node.toml").toString();
  }

  private List<String> validatorCommand(Path home, String subcommand, String... more) {
    List<String> arguments =
        new ArrayList<>(List.of("validator", subcommand, "--config", config(home)));
    arguments.addAll(List.of("--key", owner, "--yes"));
    arguments.addAll(List.of(more));
    return arguments;
  }

  private Result run(Path home, String subcommand, String... more) {
    return mallard(validatorCommand(home, subcommand, more).toArray()).succeeds();
  }

  private Result runFailing(Path home, String subcommand) {
    return mallard(validatorCommand(home, subcommand).toArray()).fails();
  }

  private Result status() {
    return mallard("validator status", "--chain", folder.resolve("a.toml").toString()).succeeds();
  }

  private Result statusJson() {
    return mallard("validator status --json --chain", folder.resolve("a.toml")).succeeds();
  }

  private void assertJoinsWith(int bond) {
    statusJson()
        .hasItem(
            VALIDATORS, "/isActive=false", "/isStaying=true", "/bonded='" + tokens(bond) + "'");
  }

  private static Result ownStatus(Path home) {
    return mallard("validator status", "--config", config(home)).succeeds();
  }

  private void activate(int validators) throws IOException {
    Wallet admin = Wallet.open(chain.client, 0);
    BigInteger stakes = BigInteger.TEN.pow(18).multiply(BigInteger.valueOf(25L * validators));
    chain.client.transact(
        admin,
        contracts.registry().toHex(),
        BigInteger.ZERO,
        FunctionEncoder.encode(
            new Function(
                "activate",
                List.of(
                    new org.web3j.abi.datatypes.generated.Uint256(validators),
                    new org.web3j.abi.datatypes.generated.Uint256(stakes)),
                List.of())));
  }

  /** Sends the heartbeat that the validator's node would send if it were running. */
  private void sendHeartbeat(Path home) {
    try {
      BridgeKey key =
          BridgeKeystore.load(
              home.resolve("bridge-key.json"),
              home.resolve("bridge-key.password"),
              SignatureSchemes.fastest());
      chain.setBalance(key.address().toHex(), Accounts.tokens(1));
      call(chain.wallet(key), "awake");
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private void call(Wallet from, String function) throws IOException {
    String data = FunctionEncoder.encode(new Function(function, List.of(), List.of()));
    chain.client.transact(from, contracts.registry().toHex(), BigInteger.ZERO, data);
  }
}
