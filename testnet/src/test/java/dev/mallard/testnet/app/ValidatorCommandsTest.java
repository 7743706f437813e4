package dev.mallard.testnet.app;

import static dev.mallard.testnet.app.TestCli.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.chain.AnvilChain;
import dev.mallard.testnet.localnet.node.ValidatorKeys;
import dev.mallard.testnet.localnet.process.FreePorts;
import dev.mallard.testnet.repeat.Choices;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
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
  private static final RsmId CHAIN = new RsmId(31411);

  @TempDir private Path folder = Path.of("");
  @AutoClose private StubNodeApi api;
  private AnvilChain chain;
  private ChainClient client;
  private ChainFile contracts;
  private String owner = "";

  @BeforeEach
  void deploy() throws IOException {
    api = new StubNodeApi();
    int port = FreePorts.pick(1).getFirst();
    chain = AnvilChain.start(CHAIN, port, 1, 6, folder);
    client = ChainClient.connect(chain.rpcUrl());
    String file = folder.resolve("a.toml").toString();
    String admin = TestCli.account(folder, "admin", 0);
    String rpc = chain.rpcUrl().toString();
    TestCli.run(
        "deploy", "--rpc", rpc, "--key", admin, "--out", file, "--growth-days", "0", "--yes");
    contracts = ChainFile.read(Path.of(file));
    owner = TestCli.account(folder, "owner", 1);
  }

  @AfterEach
  void stop() {
    client.close();
    chain.close();
  }

  @Test
  void joiningValidatorCountsLaterAndLeavingValidatorGetsItsBondBack() throws IOException {
    List<Path> first = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      first.add(node(i));
      assertTrue(run(first.get(i), "join", "--bond", "25").contains("from the first epoch on"));
    }
    assertTrue(status().contains("the first epoch has not begun"), status());
    activate(4);
    first.forEach(this::sendHeartbeat);
    Path late = node(4);
    String joined = run(late, "join", "--bond", "20", "--fund", "1");
    assertTrue(joined.contains("from the next epoch on, if that begins after"), joined);
    String young = status();
    assertTrue(
        young.contains("It can't end now: the epoch reaches its minimum age only at"), young);
    assertTrue(young.contains("joins with 20, not before"), young);
    assertTrue(young.contains("25 %"), young);
    String left = run(first.getFirst(), "leave");
    assertTrue(left.contains("Keep it running"), left);
    sendHeartbeat(late);
    advanceTime(Duration.ofHours(7));
    String old = status();
    assertTrue(old.contains("It can end now") && old.contains("leaves"), old);
    call(Wallet.open(client, 0), "endEpoch");
    api.hold(keyOf(first.getFirst()), 0);
    String gone = ownStatus(first.getFirst());
    assertTrue(gone.contains("epoch 2") && gone.contains("may be stopped; its bond"), gone);
    String early = runFailing(first.getFirst(), "withdraw");
    assertTrue(early.contains("the unbonding period ends at"), early);
    advanceTime(Duration.ofDays(7));
    assertTrue(status().contains("its bond of 25 native tokens can be withdrawn"), status());
    assertTrue(run(first.getFirst(), "withdraw").contains("is not a validator"));
    assertFalse(status().contains("has left"), status());
    assertTrue(ownStatus(late).contains("validates"), ownStatus(late));
  }

  @Test
  void aBondIsWithdrawnThoughNoBlockFollowedTheUnbondingPeriod() throws IOException {
    EvmNode anvil = new EvmNode(chain.rpcUrl());
    anvil.order("evm_setIntervalMining", 0);
    anvil.order("evm_setAutomine", true);
    anvil.order("evm_setTime", Instant.now().minus(Duration.ofDays(60)).getEpochSecond());
    Path node = node(0);
    run(node, "join", "--bond", "25");
    activate(1);
    run(node, "leave");
    anvil.order("evm_setTime", Instant.now().getEpochSecond());

    String output = run(node, "withdraw");
    assertTrue(output.contains("produce a block"), output);
    assertEquals(BigInteger.ZERO, client.balance(contracts.registry().toHex()));
  }

  /**
   * Repeating {@code validator join} increases an existing bond, or registers a validator again
   * after it has left.
   */
  @Test
  void joiningAgainTopsUpTheBond() throws IOException {
    Path node = node(0);
    run(node, "join");
    assertTrue(status().contains("joins with 1"), status());
    run(node, "join", "--bond", "30");
    assertTrue(status().contains("joins with 30"), status());
    run(node, "leave");
    assertTrue(
        ownStatus(node).contains("may be stopped; its bond of 30 native tokens can be withdrawn"),
        ownStatus(node));
    run(node, "join");
    assertTrue(status().contains("joins with 30"), status());
    assertTrue(runFailing(node, "withdraw").contains("has not left"));
    assertTrue(runFailing(node(1), "leave").contains("is not a validator of chain"));
  }

  @Test
  void topUpDoesNotAdviseStartingANodeThatValidates() throws IOException {
    Path node = node(0);
    String joined = run(node, "join", "--bond", "25");
    assertTrue(joined.contains("then mallard run"), joined);
    activate(1);
    sendHeartbeat(node);
    String toppedUp = run(node, "join", "--bond", "30");
    assertFalse(toppedUp.contains("then mallard run"), toppedUp);
  }

  @Test
  void statusExplainsThatNoValidatorRemains() throws IOException {
    Path node = node(0);
    run(node, "join", "--bond", "25");
    activate(1);
    run(node, "leave");
    advanceTime(Duration.ofDays(8));
    assertTrue(status().contains("the next validator set would be empty"), status());
  }

  @Test
  void rotatedKeyTakesOverInTheNextEpoch() throws IOException {
    Path old = node(0);
    run(old, "join", "--bond", "25");
    activate(1);
    Path next = node(1);
    String key = next.resolve("bridge-key.json").toString();
    String unfunded =
        TestCli.output(
            validatorCommand(old, "rotate-key", "--new-key", key).toArray(String[]::new));
    assertTrue(unfunded.contains("add --fund 1"), unfunded);
    String output = run(old, "rotate-key", "--new-key", key, "--fund", "1");
    assertTrue(output.contains("Keep it running") && output.contains("in its place"), output);
    assertTrue(status().contains("takes over 25 from another key"), status());
    assertTrue(ownStatus(next).contains("in the place of another key"), ownStatus(next));
    assertTrue(run(old, "rotate-key", "--new-key", key).contains("in its place"));
    assertTrue(runFailing(old, "join").contains("another key has replaced"));
    advanceTime(Duration.ofHours(7));
    call(Wallet.open(client, 0), "endEpoch");
    api.hold(keyOf(old), 0);
    assertTrue(ownStatus(old).contains("is not a validator, and may be stopped"), ownStatus(old));
    assertTrue(ownStatus(next).contains(" validates."), ownStatus(next));
  }

  @Test
  void onlyItsOwnStatusShowsThatANodeMayStop() throws IOException {
    Path old = node(0);
    run(old, "join", "--bond", "25");
    activate(1);
    Path next = node(1);
    run(old, "rotate-key", "--new-key", next.resolve("bridge-key.json").toString(), "--fund", "1");
    advanceTime(Duration.ofHours(7));
    call(Wallet.open(client, 0), "endEpoch");

    assertMayStop(false, old);
    api.startUp(keyOf(old));
    assertMayStop(false, old);
    api.hold(keyOf(next), 0);
    assertMayStop(false, old);
    api.hold(keyOf(old), 1);
    assertMayStop(false, old);
    assertContains(run(old, "leave"), "Keep it running: it holds 1 bundle that");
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
    String output =
        run(next, "rotate-key", "--old-key", keyOf(lost), "--new-key", key, "--fund", "1");
    assertFalse(output.contains("Keep it running") || output.contains("Keep the old key"), output);
    assertContains(output, "If its node still runs", "can get the whole bond slashed until");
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
    return JsonReport.of(0, "validator", "status", "--config", config(home)).required("node");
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
    TestCli.run(
        "init",
        "--chain",
        local,
        "--remote",
        remote.toString(),
        Choices.rpc(Path.of(local)),
        "--endpoint",
        "127.0.0.1:" + (700 + number),
        "--api-port",
        String.valueOf(api.port()),
        "--dir",
        home.toString());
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

  private String run(Path home, String subcommand, String... more) {
    return TestCli.run(validatorCommand(home, subcommand, more).toArray(String[]::new));
  }

  private String runFailing(Path home, String subcommand) {
    String[] arguments = validatorCommand(home, subcommand).toArray(String[]::new);
    assertEquals(1, TestCli.execute(arguments), subcommand);
    return TestCli.output(arguments);
  }

  private String status() {
    return TestCli.run("validator", "status", "--chain", folder.resolve("a.toml").toString());
  }

  private static String ownStatus(Path home) {
    return TestCli.run("validator", "status", "--config", config(home));
  }

  private void activate(int validators) throws IOException {
    Wallet admin = Wallet.open(client, 0);
    BigInteger stakes = BigInteger.TEN.pow(18).multiply(BigInteger.valueOf(25L * validators));
    client.transact(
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
      new EvmNode(chain.rpcUrl())
          .order("anvil_setBalance", key.address().toHex(), "0xde0b6b3a7640000");
      call(Wallet.open(client, new UnrecordedKey(key)), "awake");
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private void call(Wallet from, String function) throws IOException {
    String data = FunctionEncoder.encode(new Function(function, List.of(), List.of()));
    client.transact(from, contracts.registry().toHex(), BigInteger.ZERO, data);
  }

  private void advanceTime(Duration time) throws IOException {
    EvmNode node = new EvmNode(chain.rpcUrl());
    node.order("evm_increaseTime", time.toSeconds());
    node.order("anvil_mine", 1);
  }
}
