package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.BridgeKeystore;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.AnvilChain;
import dev.mallard.testnet.localnet.FreePorts;
import dev.mallard.testnet.localnet.ValidatorKeys;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Function;

/**
 * Tests the commands with which validators join and leave a real chain. The tests advance the
 * chain's clock instead of waiting.
 */
@Tag("system")
final class ValidatorCommandsTest {
  private static final RsmId CHAIN = new RsmId(31411);

  @TempDir private Path folder = Path.of("");
  private AnvilChain chain;
  private ChainClient client;
  private ChainFile contracts;
  private String owner = "";

  @BeforeEach
  void deploy() throws IOException {
    int port = FreePorts.pick(1).getFirst();
    chain = AnvilChain.start(CHAIN, port, 1, 6, folder);
    client = ChainClient.connect(chain.rpcUrl());
    String file = folder.resolve("a.toml").toString();
    String admin = Typed.account(folder, "admin", 0);
    String rpc = chain.rpcUrl().toString();
    Typed.run("deploy", "--rpc", rpc, "--key", admin, "--out", file, "--growth-days", "0", "--yes");
    contracts = ChainFile.read(Path.of(file));
    owner = Typed.account(folder, "owner", 1);
  }

  @AfterEach
  void stop() {
    client.close();
    chain.close();
  }

  @Test
  void whoJoinsCountsLaterAndWhoLeavesIsPaidBack() throws IOException {
    List<Path> first = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      first.add(node(i));
      assertTrue(on(first.get(i), "join", "--bond", "25").contains("from the first epoch on"));
    }
    assertTrue(status().contains("the first epoch has not begun"), status());
    activate(4);
    first.forEach(this::awake);
    Path late = node(4);
    String joined = on(late, "join", "--bond", "20", "--fund", "1");
    assertTrue(joined.contains("from the next epoch on, if that begins after"), joined);
    String young = status();
    assertTrue(young.contains("It can't end now: the epoch is too young before"), young);
    assertTrue(young.contains("joins with 20, not before"), young);
    assertTrue(young.contains("25 %"), young);
    String left = on(first.getFirst(), "leave");
    assertTrue(left.contains("Keep it running"), left);
    awake(late);
    pass(Duration.ofHours(7));
    String old = status();
    assertTrue(old.contains("It can end now") && old.contains("leaves"), old);
    call(Wallet.open(client, 0), "endEpoch");
    String gone = own(first.getFirst());
    assertTrue(gone.contains("epoch 2") && gone.contains("may be stopped; its bond"), gone);
    String early = refused(first.getFirst(), "withdraw");
    assertTrue(early.contains("the bond is free from"), early);
    pass(Duration.ofDays(7));
    assertTrue(status().contains("its bond of 25 native tokens is free"), status());
    assertTrue(on(first.getFirst(), "withdraw").contains("is no validator"));
    assertFalse(status().contains("has left"), status());
    assertTrue(own(late).contains("validates"), own(late));
  }

  @Test
  void aBondIsWithdrawnThoughNoBlockFollowedTheUnbondingPeriod() throws IOException {
    EvmNode anvil = new EvmNode(chain.rpcUrl());
    anvil.order("evm_setIntervalMining", 0);
    anvil.order("evm_setAutomine", true);
    anvil.order("evm_setTime", Instant.now().minus(Duration.ofDays(60)).getEpochSecond());
    Path node = node(0);
    on(node, "join", "--bond", "25");
    activate(1);
    on(node, "leave");
    anvil.order("evm_setTime", Instant.now().getEpochSecond());

    String told = on(node, "withdraw");
    assertTrue(told.contains("produce a block"), told);
    assertEquals(BigInteger.ZERO, client.balance(contracts.registry().toHex()));
  }

  /** The {@code join} command also adds stake, and brings back a validator that has left. */
  @Test
  void joiningAgainBondsWhatIsMissing() throws IOException {
    Path node = node(0);
    on(node, "join");
    assertTrue(status().contains("joins with 1"), status());
    on(node, "join", "--bond", "30");
    assertTrue(status().contains("joins with 30"), status());
    on(node, "leave");
    assertTrue(
        own(node).contains("may be stopped; its bond of 30 native tokens is free"), own(node));
    on(node, "join");
    assertTrue(status().contains("joins with 30"), status());
    assertTrue(refused(node, "withdraw").contains("has not left"));
    assertTrue(refused(node(1), "leave").contains("is no validator of chain"));
  }

  @Test
  void anotherKeyTakesThePlaceWithTheNextEpoch() throws IOException {
    Path old = node(0);
    on(old, "join", "--bond", "25");
    activate(1);
    Path next = node(1);
    String key = next.resolve("bridge-key.json").toString();
    String poor = Typed.output(change(old, "rotate-key", "--new-key", key).toArray(String[]::new));
    assertTrue(poor.contains("add --fund 1"), poor);
    String told = on(old, "rotate-key", "--new-key", key, "--fund", "1");
    assertTrue(told.contains("Keep it running") && told.contains("in its place"), told);
    assertTrue(status().contains("takes over 25 from another key"), status());
    assertTrue(own(next).contains("in the place of another key"), own(next));
    assertTrue(on(old, "rotate-key", "--new-key", key).contains("in its place"));
    assertTrue(refused(old, "join").contains("another key has replaced"));
    pass(Duration.ofHours(7));
    call(Wallet.open(client, 0), "endEpoch");
    assertTrue(own(old).contains("is no validator, and may be stopped"), own(old));
    assertTrue(own(next).contains(" validates."), own(next));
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
    String here = folder.resolve("a.toml").toString();
    Typed.run(
        "init",
        "--chain",
        here,
        "--remote",
        remote.toString(),
        "--endpoint",
        "127.0.0.1:" + (700 + number),
        "--api-port",
        "1",
        "--dir",
        home.toString());
    return home;
  }

  private static String config(Path home) {
    return home.resolve("node.toml").toString();
  }

  private List<String> change(Path home, String what, String... more) {
    List<String> typed = new ArrayList<>(List.of("validator", what, "--config", config(home)));
    typed.addAll(List.of("--key", owner, "--yes"));
    typed.addAll(List.of(more));
    return typed;
  }

  private String on(Path home, String what, String... more) {
    return Typed.run(change(home, what, more).toArray(String[]::new));
  }

  private String refused(Path home, String what) {
    String[] typed = change(home, what).toArray(String[]::new);
    assertEquals(1, Typed.execute(typed), what);
    return Typed.output(typed);
  }

  private String status() {
    return Typed.run("validator", "status", "--chain", folder.resolve("a.toml").toString());
  }

  private static String own(Path home) {
    return Typed.run("validator", "status", "--config", config(home));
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
  private void awake(Path home) {
    try {
      BridgeKey key =
          BridgeKeystore.load(
              home.resolve("bridge-key.json"),
              home.resolve("bridge-key.password"),
              SignatureSchemes.fastest());
      new EvmNode(chain.rpcUrl())
          .order("anvil_setBalance", key.address().toHex(), "0xde0b6b3a7640000");
      call(Wallet.open(client, key), "awake");
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private void call(Wallet from, String function) throws IOException {
    String data = FunctionEncoder.encode(new Function(function, List.of(), List.of()));
    client.transact(from, contracts.registry().toHex(), BigInteger.ZERO, data);
  }

  private void pass(Duration time) throws IOException {
    EvmNode node = new EvmNode(chain.rpcUrl());
    node.order("evm_increaseTime", time.toSeconds());
    node.order("anvil_mine", 1);
  }
}
